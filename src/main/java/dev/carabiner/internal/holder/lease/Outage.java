package dev.carabiner.internal.holder.lease;

import java.time.Duration;

/**
 * The time in which a client has no connection.
 *
 * @param message the message with which an acquire fails if it gives up
 */
public record Outage(long sinceNanos, String message) {
    /** Time enough to move to another member, so that callers do not notice a failover. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(2);

    /** Returns when an acquire whose wait ends at this time gives up, if the outage lasts. */
    public long giveUpNanos(long waitEndNanos) {
        return (waitEndNanos - sinceNanos > 0 ? waitEndNanos : sinceNanos) + FAILOVER_TIMEOUT.toNanos();
    }
}
