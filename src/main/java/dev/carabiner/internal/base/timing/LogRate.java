package dev.carabiner.internal.base.timing;

import java.time.Duration;

/** Limits a log to a number of lines in an interval, which begins with its first line. Thread-safe. */
public final class LogRate {
    private final int lineLimit;
    private final long intervalNanos;

    // Guarded by this.
    private long sinceNanos;
    private int lines;

    public static LogRate onceAMinute() {
        return new LogRate(1, Duration.ofMinutes(1));
    }

    public LogRate(int lineLimit, Duration interval) {
        this.lineLimit = lineLimit;
        this.intervalNanos = interval.toNanos();
    }

    /** Returns whether the caller may log a line now. If so, that line counts. */
    public synchronized boolean allows(long nowNanos) {
        if (hasEnded(nowNanos)) {
            sinceNanos = nowNanos;
            lines = 0;
        }
        boolean allowed = lines < lineLimit;
        lines += allowed ? 1 : 0;
        return allowed;
    }

    /** Whether the next line would begin a new interval. */
    synchronized boolean hasEnded(long nowNanos) {
        return lines == 0 || nowNanos - sinceNanos >= intervalNanos;
    }

    /** Begins the next interval, in which the lines of this one still count. */
    synchronized void prolong(long nowNanos) {
        sinceNanos = nowNanos;
    }
}
