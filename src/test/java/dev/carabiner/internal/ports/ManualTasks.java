package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Scheduled tasks on a clock that the test moves. They run in the thread of the test, each at its
 * time, and those of the same time in the order in which they were scheduled.
 */
public final class ManualTasks {
    private static final int ENDLESS = 2_000_000;

    private final TreeSet<Task> tasks =
            new TreeSet<>(Comparator.comparingLong((Task task) -> task.atNanos).thenComparingLong(task -> task.serial));
    private long passedNanos;
    private long serial;

    /** A scheduled task. */
    public final class Task {
        private final long atNanos;
        private final long serial;
        private final Runnable run;

        private Task(long atNanos, long serial, Runnable run) {
            this.atNanos = atNanos;
            this.serial = serial;
            this.run = run;
        }

        public void cancel() {
            tasks.remove(this);
        }
    }

    /** How much time has passed since the beginning. */
    public long passedNanos() {
        return passedNanos;
    }

    public Task after(Duration delay, Runnable run) {
        Task task = new Task(passedNanos + Math.max(0, delay.toNanos()), ++serial, run);
        tasks.add(task);
        return task;
    }

    /**
     * Lets time pass, and runs the tasks that become due, including those that these schedule for
     * the same span.
     */
    public void pass(Duration time) {
        long end = passedNanos + time.toNanos();
        int runs = 0;
        while (!tasks.isEmpty() && tasks.first().atNanos <= end) {
            Task next = tasks.first();
            tasks.remove(next);
            passedNanos = Math.max(passedNanos, next.atNanos);
            next.run.run();
            if (++runs > ENDLESS) {
                throw new AssertionError("it never comes to rest");
            }
        }
        passedNanos = Math.max(passedNanos, end);
    }

    /** Lets time pass without running any task. */
    public void skip(Duration time) {
        passedNanos += time.toNanos();
    }

    /** The time until each task is due, soonest first. */
    public LongStream pendingNanos() {
        return tasks.stream().mapToLong(task -> task.atNanos - passedNanos);
    }
}
