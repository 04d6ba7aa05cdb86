package dev.carabiner.internal.base.timing;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Runs tasks in order, at a limited rate. Unlike a {@link Pacer}, it also spares whoever gets the
 * results of the tasks, such as a network or another thread. Below the rate, a task runs at once.
 * It never drops a task; its users bound the {@link #backlog}.
 */
public final class Throttle {
    private static final int SLICES_A_SECOND = 100;
    private static final Duration SLICE_INTERVAL = Duration.ofSeconds(1).dividedBy(SLICES_A_SECOND);

    private final Timers timers;
    private final long budget;

    // Owned by the context of the timers.
    private final Queue<Task> waiting = new ArrayDeque<>();
    private long backlog;
    private long spent;
    private boolean scheduled;

    private record Task(long cost, Runnable work) {}

    /** @param rate the cost of the tasks of one second */
    public Throttle(Timers timers, long rate) {
        this.timers = timers;
        this.budget = rate / SLICES_A_SECOND;
    }

    public void run(long cost, Runnable work) {
        waiting.add(new Task(cost, work));
        backlog += cost;
        runWithinBudget();
    }

    /** Returns the cost of the tasks that wait. */
    public long backlog() {
        return backlog;
    }

    private void runWithinBudget() {
        while (!waiting.isEmpty() && spent < budget) {
            Task next = waiting.remove();
            backlog -= next.cost();
            spent += next.cost();
            next.work().run();
        }
        // The timer starts at half the budget, so that a steady trickle of tasks never waits.
        if (!scheduled && 2 * spent >= budget) {
            scheduled = true;
            timers.after(SLICE_INTERVAL, this::nextSlice);
        }
    }

    private void nextSlice() {
        scheduled = false;
        spent = Math.max(0, spent - budget); // A task that is larger than a slice takes several.
        runWithinBudget();
    }
}
