package dev.carabiner.internal.consensus.group;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects a long log that has nearly stopped growing. It may take days to become full, and each
 * voter would keep it in memory until then.
 */
final class IdleLogCompaction {
    static final Duration INTERVAL = Duration.ofSeconds(20);

    /** A shorter log is not worth a new generation. */
    static final long LONG_BYTES = 2 << 20;

    private static final long QUIET_BYTES = LONG_BYTES / 16;

    private long checkedNanos;
    private long checkedBytes;

    IdleLogCompaction(long nowNanos) {
        checkedNanos = nowNanos;
    }

    /** @param registerBytes the bytes that a new generation writes to each journal */
    boolean shouldCompact(long bytes, LongSupplier registerBytes, long nowNanos) {
        if (nowNanos - checkedNanos < INTERVAL.toNanos()) {
            return false;
        }
        long grown = bytes - checkedBytes;
        checkedNanos = nowNanos;
        checkedBytes = bytes;
        return bytes >= LONG_BYTES && grown >= 0 && grown < QUIET_BYTES && bytes >= registerBytes.getAsLong();
    }
}
