package dev.carabiner.internal.consensus.journal;

import java.time.Duration;

/**
 * Measures for how long a disk has recently been late: a leaky bucket. It fills while an operation
 * takes longer than a healthy disk needs, and drains ten times as slowly. So one late sync hardly
 * counts, and a disk that is late for over a tenth of the time reaches the limit.
 */
final class DiskLag {
    /** How long an operation may take before it is late. */
    private static final Duration LATE_LIMIT = Duration.ofMillis(100);

    /** The greatest lag. It drains in 20 s. */
    private static final Duration LAG_LIMIT = Duration.ofSeconds(2);

    private static final int DRAIN_DIVISOR = 10;

    /** The most that one sample counts for. A longer gap is a pause of the process, not of the disk. */
    private static final Duration GAP_LIMIT = Duration.ofMillis(200);

    private long lagNanos;
    private long sampledNanos;
    private boolean late;

    DiskLag(long nowNanos) {
        this.sampledNanos = nowNanos;
    }

    /** @param busy for how long the disk has been working on its present operation */
    void sample(Duration busy, long nowNanos) {
        long gapNanos = Math.min(nowNanos - sampledNanos, GAP_LIMIT.toNanos());
        sampledNanos = nowNanos;
        late |= busy.compareTo(LATE_LIMIT) >= 0;
        lagNanos = busy.compareTo(LATE_LIMIT) >= 0
                ? Math.min(lagNanos + gapNanos, LAG_LIMIT.toNanos())
                : Math.max(lagNanos - gapNanos / DRAIN_DIVISOR, 0);
    }

    Duration get() {
        return Duration.ofNanos(lagNanos);
    }

    void onSynced(Duration took) {
        late = took.compareTo(LATE_LIMIT) >= 0;
    }

    /** Whether no sync has been quick since the disk was last late. An idle disk proves nothing. */
    boolean isLate() {
        return late;
    }
}
