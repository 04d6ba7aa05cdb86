package dev.carabiner.internal.base.timing;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Spreads a burst of tasks over slices of time, in order. Each slice has a budget for the cost of
 * its tasks. Without a burst, a task runs at once. It delays tasks and never drops one; its users
 * bound their number or their {@link #backlog}.
 */
public final class Pacer {
    private static final int SLICES_A_SECOND = 100;

    private final Timers timers;
    private final Duration slice;
    private final LongSupplier budget;

    // Owned by the context of the timers.
    private final Queue<Task> waiting = new ArrayDeque<>();
    private long backlog;
    private long spent;
    private boolean scheduled;

    private record Task(long cost, Runnable work) {}

    /** Lets the event loop read its sockets and run its timers whenever the tasks have spent the budget. */
    public static Pacer perIteration(Timers timers, LongSupplier budget) {
        return new Pacer(timers, Timers.NEXT_ITERATION, budget);
    }

    /** Limits the rate of the cost. That also spares whoever gets the results, such as a network or another thread. */
    public static Pacer perSecond(Timers timers, long rate) {
        return new Pacer(timers, Duration.ofSeconds(1).dividedBy(SLICES_A_SECOND), () -> rate / SLICES_A_SECOND);
    }

    private Pacer(Timers timers, Duration slice, LongSupplier budget) {
        this.timers = timers;
        this.slice = slice;
        this.budget = budget;
    }

    public void run(long cost, Runnable work) {
        if (isFree()) {
            spend(cost);
            work.run();
        } else {
            waiting.add(new Task(cost, work));
            backlog += cost;
            spend(0); // The budget may have shrunk since the last task.
        }
    }

    /** Whether the next task would run at once. */
    public boolean isFree() {
        return waiting.isEmpty() && spent < budget.getAsLong();
    }

    public int waiting() {
        return waiting.size();
    }

    /** Returns the cost of the tasks that wait. */
    public long backlog() {
        return backlog;
    }

    /** Adds to the cost of this slice. A task may call this with what is known only once it has run. */
    public void spend(long cost) {
        spent += cost;
        // Schedule the next slice at half the budget, so that a steady trickle of tasks never waits.
        if (!scheduled && (2 * spent >= budget.getAsLong() || !waiting.isEmpty())) {
            scheduled = true;
            timers.after(slice, this::nextSlice);
        }
    }

    private void nextSlice() {
        scheduled = false;
        // To keep a rate, a task that costs more than one slice must also use up the next ones.
        spent = slice.equals(Timers.NEXT_ITERATION) ? 0 : Math.max(0, spent - budget.getAsLong());
        while (!waiting.isEmpty() && spent < budget.getAsLong()) {
            Task next = waiting.remove();
            backlog -= next.cost();
            spend(next.cost());
            next.work().run();
        }
        spend(0);
    }
}
