package dev.carabiner.internal.membership;

import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.Ticker;

/**
 * Numbers the next descriptor. Versions rise by one, except where the register may have lost
 * writes: clients may know the versions of those, and would miss another value under one of them.
 *
 * <p>In that case the versions continue from a time in milliseconds since 1970. The ring changes
 * far less often than once a millisecond, so the lost versions are below that number. Such numbers
 * are exact in JavaScript.
 */
final class NextVersion {
    private final LiveMembers detector;
    private final Ticker ticker;

    NextVersion(LiveMembers detector, Ticker ticker) {
        this.detector = detector;
        this.ticker = ticker;
    }

    /**
     * Returns the version of a write over {@code found}.
     *
     * @param seen the newest descriptor that this member knew when it sent the read
     */
    long after(RingDescriptor found, RingDescriptor seen) {
        // A group begins with nothing, or with the copy of one voter, which may lack the last
        // writes.
        long next = Math.max(found.version() + 1, detector.groupBornMillis());
        // Other members may have seen more of the lost writes than this one.
        return found.rolledBackFrom(seen) ? Math.max(Math.max(next, seen.version() + 1), ticker.wallMillis()) : next;
    }
}
