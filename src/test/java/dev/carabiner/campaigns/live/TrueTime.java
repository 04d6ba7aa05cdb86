package dev.carabiner.campaigns.live;

/**
 * The time since the run began, by the single monotonic clock of this host. Any thread may read it.
 */
final class TrueTime {
    private final long beginNanos = System.nanoTime();

    long nanos() {
        return System.nanoTime() - beginNanos;
    }
}
