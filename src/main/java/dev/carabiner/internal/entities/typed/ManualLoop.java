package dev.carabiner.internal.entities.typed;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** An event loop without a thread, whose time passes only on request. Its tasks run in their callers. */
final class ManualLoop implements Executor, Timers, Ticker {
    /** Over a hundred years, and far from an overflow. */
    private static final long DELAY_LIMIT_NANOS = Long.MAX_VALUE / 4;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean running = new AtomicBoolean();

    // Owned by the thread that runs the tasks.
    private final NavigableSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::atNanos).thenComparingLong(Alarm::number));
    private long nowNanos;
    private long untilNanos;
    private long lastNumber;

    private record Alarm(long atNanos, long number, Runnable task) {}

    /** Runs the task and all that follows from it, unless another call is already doing that. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        while (!tasks.isEmpty() && running.compareAndSet(false, true)) {
            try {
                runAllDue();
            } finally {
                running.set(false);
            }
        }
    }

    void advance(Duration time) {
        execute(() -> untilNanos += nanos(time));
    }

    private void runAllDue() {
        while (!tasks.isEmpty() || (!alarms.isEmpty() && alarms.first().atNanos() <= untilNanos)) {
            if (tasks.isEmpty()) {
                Alarm next = alarms.first();
                alarms.remove(next);
                nowNanos = next.atNanos();
                tasks.add(next.task());
            }
            tasks.remove().run();
        }
        nowNanos = untilNanos;
    }

    @Override
    @CanIgnoreReturnValue
    public Timer after(Duration delay, Runnable task) {
        Alarm alarm = new Alarm(nowNanos + nanos(delay), ++lastNumber, task);
        alarms.add(alarm);
        return () -> alarms.remove(alarm);
    }

    private static long nanos(Duration time) {
        return Math.max(0, Math.min(DELAY_LIMIT_NANOS, TimeUnit.NANOSECONDS.convert(time)));
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public long wallMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }
}
