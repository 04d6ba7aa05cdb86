package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.List;

/**
 * A clock and its timers, moved by the test. Everything runs in one thread, in a repeatable order.
 */
public final class ManualTime implements Ticker, Timers {
    static final long WALL = 1_800_000_000_000L;

    private static final long ORIGIN = 1_000_000_000_000L;

    private final ManualTasks tasks = new ManualTasks();

    @Override
    public long nanoTime() {
        return ORIGIN + tasks.passedNanos();
    }

    @Override
    public long wallMillis() {
        return WALL + nanoTime() / 1_000_000;
    }

    @Override
    public Timer after(Duration delay, Runnable run) {
        return tasks.after(delay, run)::cancel;
    }

    /**
     * Runs all tasks that are due now, and those that they schedule for now, until none is left.
     */
    public void settle() {
        pass(Duration.ZERO);
    }

    /** Lets time pass; every task runs at its time. */
    public void pass(Duration time) {
        tasks.pass(time);
    }

    /**
     * Lets time pass without running any task, like a paused process; then runs all tasks
     * that are due.
     */
    public void standStillMillis(long millis) {
        tasks.skip(Duration.ofMillis(millis));
        settle();
    }

    /** Lets time pass inside the task that runs now. */
    public void pauseMillis(long millis) {
        tasks.skip(Duration.ofMillis(millis));
    }

    public void passMillis(long millis) {
        pass(Duration.ofMillis(millis));
    }

    /**
     * The time until each pending task is due, in milliseconds; shows that no task repeats without
     * a delay.
     */
    public List<Long> pendingMillis() {
        return tasks.pendingNanos().mapToObj(nanos -> nanos / 1_000_000).toList();
    }
}
