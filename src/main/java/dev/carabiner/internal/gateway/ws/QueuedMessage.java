package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.protocol.WholeNumber;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A message in a {@link SocketBacklog}. It is stored as text, because parsed JSON can take twenty
 * times the memory. Not a record, because two equal messages are two requests.
 */
final class QueuedMessage {
    /** The estimated memory overhead of a message, and of each of its leases. */
    private static final int OVERHEAD_BYTES = 180;

    final String text;
    final Kind kind;
    final List<String> leases;
    /** The lock of an acquire; otherwise the empty string. */
    final String lock;

    final long waitMillis;
    final long bytes;
    private final long sinceNanos;

    /** The acquires that this cancel has removed. Owned by the event loop of the socket. */
    List<Subprotocol.Request> cancelled = List.of();

    /** The kinds of messages that a backlog treats differently. */
    enum Kind {
        /** An acquire with a wait. */
        WAIT,
        /** An acquire that does not wait. */
        TRY,
        RENEWAL_OR_RELEASE,
        PING,
        OTHER
    }

    QueuedMessage(String text, ParsedMessage parsed, long nowNanos) {
        JsonObject args = parsed.args();
        this.text = text;
        this.sinceNanos = nowNanos;
        this.waitMillis = WholeNumber.of(args.getValue("wait")).orElse(0L);
        this.kind = kindOf(parsed.op(), waitMillis);
        this.leases = RenewalsAndReleases.leases(parsed.op(), args);
        this.lock = isAcquire() && args.getValue("lock") instanceof String name ? name : "";
        long chars = leases.stream().mapToLong(String::length).sum() + text.length() + lock.length();
        this.bytes = Character.BYTES * chars + OVERHEAD_BYTES * (1L + leases.size());
    }

    boolean isAcquire() {
        return kind == Kind.WAIT || kind == Kind.TRY;
    }

    /**
     * Rounds down: a holder adds this time to the start of its lease, and must not place that start
     * later than the owner does.
     */
    long queuedMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos);
    }

    private static Kind kindOf(String op, long waitMillis) {
        if (op.equals(Op.LOCK_ACQUIRE.label())) {
            return waitMillis > 0 ? Kind.WAIT : Kind.TRY;
        }
        if (op.equals(RequestFrame.PING)) {
            return Kind.PING;
        }
        return RenewalsAndReleases.includes(op) ? Kind.RENEWAL_OR_RELEASE : Kind.OTHER;
    }
}
