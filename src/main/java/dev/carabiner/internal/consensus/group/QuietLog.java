package dev.carabiner.internal.consensus.group;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects a long log that has nearly stopped growing. It may take days to become full, and each
 * voter would keep it in memory until then.
 */
final class QuietLog {
    static final Duration INTERVAL = Duration.ofSeconds(20);

    /** A shorter log is not worth a new generation. */
    static final long LONG_BYTES = 2 << 20;

    private static final long QUIET_BYTES = LONG_BYTES / 16;

    private long lookedNanos;
    private long lookedBytes;

    QuietLog(long nowNanos) {
        lookedNanos = nowNanos;
    }

    /**
     * Returns whether a log of this size should be compacted now.
     *
     * @param registerBytes the bytes that a new generation writes to each journal
     */
    boolean shouldEnd(long bytes, LongSupplier registerBytes, long nowNanos) {
        if (nowNanos - lookedNanos < INTERVAL.toNanos()) {
            return false;
        }
        long grown = bytes - lookedBytes;
        lookedNanos = nowNanos;
        lookedBytes = bytes;
        return bytes >= LONG_BYTES && grown >= 0 && grown < QUIET_BYTES && bytes >= registerBytes.getAsLong();
    }
}
