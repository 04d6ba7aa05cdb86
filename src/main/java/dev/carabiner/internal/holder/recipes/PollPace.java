package dev.carabiner.internal.holder.recipes;

import java.time.Duration;

/**
 * Stretches the pauses of a large group at rest. Each participant reads a list that grows with the
 * group, so at a fixed pace the work of the members would grow with the square of its size.
 */
final class PollPace {
    /** The size up to which a group keeps its usual pauses. */
    private static final int SMALL_GROUP = 40;

    /** Bounds how long a lost event may hide a change. */
    private static final int STRETCH_LIMIT = 5;

    private PollPace() {}

    static Duration stretched(Duration pause, int participants) {
        return pause.multipliedBy(Math.max(1, Math.min(participants / SMALL_GROUP, STRETCH_LIMIT)));
    }
}
