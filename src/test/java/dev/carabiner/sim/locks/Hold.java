package dev.carabiner.sim.locks;

import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.util.stream.Stream;

/**
 * A span of true time in which a client, by its own clock and what it was told, believed to
 * hold a lease.
 */
public final class Hold {
    public final String client;
    public final LeaseRequest request;
    public final long token;
    public final long fromNanos;

    // Owned by the simulation, which has one thread.
    private long untilNanos;

    Hold(String client, LeaseRequest request, long token, long fromNanos, long untilNanos) {
        this.client = client;
        this.request = request;
        this.token = token;
        this.fromNanos = fromNanos;
        this.untilNanos = untilNanos;
    }

    /** What an exclusive lease is after its downgrade. */
    public static LeaseRequest shared(LeaseRequest request) {
        return new LeaseRequest(
                request.key(),
                LockMode.SHARED,
                1,
                1,
                request.ttlMillis(),
                request.holder(),
                request.metadata(),
                request.subject());
    }

    public long untilNanos() {
        return untilNanos;
    }

    /** Notes that the client stopped believing to hold the lease. */
    public void endAt(long nanos) {
        untilNanos = Math.min(untilNanos, nanos);
    }

    /** The parts of this hold that lie outside a span. */
    Stream<Hold> without(long beginNanos, long endNanos) {
        return Stream.of(
                        new Hold(client, request, token, fromNanos, Math.min(untilNanos, beginNanos)),
                        new Hold(client, request, token, Math.max(fromNanos, endNanos), untilNanos))
                .filter(part -> part.fromNanos < part.untilNanos);
    }

    boolean overlaps(Hold other) {
        return Math.max(fromNanos, other.fromNanos) < Math.min(untilNanos, other.untilNanos);
    }

    boolean isSameLease(Hold other) {
        return request.key().equals(other.request.key());
    }

    @Override
    public String toString() {
        return request.key() + " token " + token + " by " + client + " from " + LockHistory.seconds(fromNanos)
                + " until " + LockHistory.seconds(untilNanos);
    }
}
