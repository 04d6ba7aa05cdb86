package dev.carabiner.internal.mesh;

import java.time.Duration;

/** Records the longest stall of the event loop within the last one to two minutes. */
final class Stalls {
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    private long windowStart;
    private long previousLongestNanos;
    private long currentLongestNanos;

    Stalls(long nowNanos) {
        windowStart = nowNanos;
    }

    void record(long lateNanos, long nowNanos) {
        if (nowNanos - windowStart > WINDOW_NANOS) {
            previousLongestNanos = nowNanos - windowStart > 2 * WINDOW_NANOS ? 0 : currentLongestNanos;
            currentLongestNanos = 0;
            windowStart = nowNanos;
        }
        currentLongestNanos = Math.max(currentLongestNanos, lateNanos);
    }

    long longestNanos() {
        return Math.max(previousLongestNanos, currentLongestNanos);
    }
}
