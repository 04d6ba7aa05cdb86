package dev.carabiner.internal.holder.recipes;

import java.time.Duration;

/**
 * Stretches the pauses between the reads of a large group. Each participant reads a list that grows with the
 * group, so at a fixed pace the work of the members would grow with the square of its size.
 */
final class GroupPollDelays {
    /** The size up to which a group keeps its usual pauses. */
    static final int SMALL_GROUP = 40;

    /** Bounds how long a lost event may hide a change. */
    private static final int STRETCH_LIMIT = 5;

    private static final Duration EVENT_DELAY = Duration.ofMillis(500);

    private GroupPollDelays() {}

    /** Stretches twice, so that the reads of all participants cost a member the same in any large group. */
    static Duration betweenGroupReads(Duration pause, int participants) {
        return stretched(stretched(pause, participants), participants);
    }

    /** Returns how long to collect events before one read of the group; zero for a small one. */
    static Duration afterEvent(int participants) {
        return stretched(EVENT_DELAY, participants).minus(EVENT_DELAY);
    }

    static Duration stretched(Duration pause, int participants) {
        return pause.multipliedBy(Math.max(1, Math.min(participants / SMALL_GROUP, STRETCH_LIMIT)));
    }
}
