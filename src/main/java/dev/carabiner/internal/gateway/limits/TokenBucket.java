package dev.carabiner.internal.gateway.limits;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Allows a number of requests a second, and up to the same number at once after a pause. It has no
 * timer and no counter: its only state is the time at which it will be full again. Times come from
 * {@link System#nanoTime} and are passed in. May be used by several threads at once.
 */
final class TokenBucket {
    private final long intervalNanos;
    private final long capacityNanos;
    private final AtomicLong fullAtNanos;

    /**
     * Creates a full bucket.
     *
     * @param perSecond 1 to 1,000,000
     */
    TokenBucket(int perSecond, long nowNanos) {
        if (perSecond < 1 || perSecond > 1_000_000) {
            throw new IllegalArgumentException("perSecond: " + perSecond + " (expected: 1 to 1000000)");
        }
        // Rounded up, so that the bucket never allows more than the configured rate.
        this.intervalNanos = (TimeUnit.SECONDS.toNanos(1) + perSecond - 1) / perSecond;
        this.capacityNanos = intervalNanos * perSecond;
        this.fullAtNanos = new AtomicLong(nowNanos);
    }

    /**
     * Takes a token if there is one, and returns 0. Otherwise takes nothing, and returns in how
     * many nanoseconds there will be one.
     */
    long take(long nowNanos) {
        OptionalLong due = borrow(nowNanos, 0);
        return due.isPresent() ? 0 : due(nowNanos);
    }

    /** Returns in how many nanoseconds there will be a token; takes none. */
    long due(long nowNanos) {
        return dueIn(fullAtNanos.get(), nowNanos);
    }

    /**
     * Takes a token, if necessary in advance, and returns in how many nanoseconds it becomes
     * available; the client must not make another request before that. Returns empty, and takes
     * nothing, if that is longer than the limit.
     */
    OptionalLong borrow(long nowNanos, long limitNanos) {
        while (true) {
            long fullAt = fullAtNanos.get();
            long due = dueIn(fullAt, nowNanos);
            if (due > limitNanos) {
                return OptionalLong.empty();
            }
            if (fullAtNanos.compareAndSet(fullAt, nowNanos + missing(fullAt, nowNanos) + intervalNanos)) {
                return OptionalLong.of(due);
            }
        }
    }

    /** Takes tokens for work that is done already. What would exceed the limit of debt is forgiven. */
    void charge(int tokens, long nowNanos, long debtLimitNanos) {
        fullAtNanos.updateAndGet(fullAt -> {
            long missing = missing(fullAt, nowNanos);
            long charged = Math.min(missing + tokens * intervalNanos, capacityNanos + debtLimitNanos);
            return nowNanos + Math.max(missing, charged);
        });
    }

    int perSecond() {
        return (int) (capacityNanos / intervalNanos);
    }

    /** The time until the bucket is full. */
    long missing(long nowNanos) {
        return missing(fullAtNanos.get(), nowNanos);
    }

    private long dueIn(long fullAt, long nowNanos) {
        return Math.max(0, missing(fullAt, nowNanos) + intervalNanos - capacityNanos);
    }

    /** A difference, so that it stays correct when the clock wraps. */
    private static long missing(long fullAt, long nowNanos) {
        return Math.max(0, fullAt - nowNanos);
    }
}
