package dev.carabiner.internal.mesh;

import java.time.Duration;

/** Records the longest stall of the event loop within the last one to two minutes. */
final class Stalls {
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    private long windowStart;
    private long before;
    private long now;

    Stalls(long nowNanos) {
        windowStart = nowNanos;
    }

    void note(long lateNanos, long nowNanos) {
        if (nowNanos - windowStart > WINDOW_NANOS) {
            before = nowNanos - windowStart > 2 * WINDOW_NANOS ? 0 : now;
            now = 0;
            windowStart = nowNanos;
        }
        now = Math.max(now, lateNanos);
    }

    long longestNanos() {
        return Math.max(before, now);
    }
}
