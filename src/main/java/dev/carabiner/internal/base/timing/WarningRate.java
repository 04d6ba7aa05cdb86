package dev.carabiner.internal.base.timing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a warning to once a minute. Thread-safe. */
public final class WarningRate {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLong dueNanos;

    /** The first warning is due at once. */
    public WarningRate(long nowNanos) {
        this.dueNanos = new AtomicLong(nowNanos);
    }

    /** Returns whether the caller should warn. If so, the next minute begins. */
    public boolean isDue(long nowNanos) {
        long due = dueNanos.get();
        return nowNanos - due >= 0 && dueNanos.compareAndSet(due, nowNanos + INTERVAL_NANOS);
    }
}
