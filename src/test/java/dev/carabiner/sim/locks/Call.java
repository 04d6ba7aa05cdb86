package dev.carabiner.sim.locks;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.util.Optional;

/**
 * One call of a client through one member, and its outcome. All times are true times,
 * in nanoseconds.
 */
public final class Call {
    /** The kind of request. */
    public enum Kind {
        ACQUIRE,
        RENEW,
        RELEASE,
        DOWNGRADE,
        CANCEL,
        GET,
        CHECK,
        BREAK
    }

    public final int id;
    public final String client;
    public final Kind kind;
    public final LeaseKey key;
    public final String member;
    public final long sentNanos;

    // Owned by the simulation, which has one thread.
    /** When the member received the call. */
    public long arrivedNanos;
    /** The request of an acquire. */
    public Optional<LeaseRequest> request = Optional.empty();
    /**
     * The token that a check asks about, or the grant that a renewal, release or cancel refers to;
     * 0 if the call names none.
     */
    public long token;

    /**
     * The time that a production holder or a release asks for: the wait of an acquire, the other time
     * to live of a renewal, or the minimum hold of a release; 0 if there is none.
     */
    public long millis;

    /** How the member answered, whether or not the answer reached the client. */
    public Optional<Outcome> outcome = Optional.empty();

    public long answeredNanos;
    /** When the member learned that the client has closed the socket of the call. */
    public Optional<Long> closedNanos = Optional.empty();
    /** When the member learned that the client no longer waits for the answer. */
    public Optional<Long> abandonedNanos = Optional.empty();
    /** When the client received the answer. */
    public Optional<Long> receivedNanos = Optional.empty();

    Call(int id, String client, Kind kind, LeaseKey key, String member, long sentNanos) {
        this.id = id;
        this.client = client;
        this.kind = kind;
        this.key = key;
        this.member = member;
        this.sentNanos = sentNanos;
    }

    /** Whether the client was told {@code code}, which may be {@code ok}. */
    public boolean heard(String code) {
        return receivedNanos.isPresent()
                && outcome.filter(end -> end.code().equals(code)).isPresent();
    }

    /** The grant that the call refers to; empty for the newest grant of the lease id. */
    public Optional<FencingToken> meant() {
        return token == 0 ? Optional.empty() : Optional.of(new FencingToken(token));
    }

    @Override
    public String toString() {
        return "call " + id + " " + kind + " " + key + (millis == 0 ? "" : " for " + millis + " ms") + " by " + client
                + " at " + member;
    }
}
