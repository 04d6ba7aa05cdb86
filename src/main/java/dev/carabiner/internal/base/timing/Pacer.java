package dev.carabiner.internal.base.timing;

import dev.carabiner.internal.ports.Timers;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Spreads a burst of tasks over several iterations of the event loop, in order, so that the loop
 * reads its sockets and runs its timers in between. Without a burst, a task runs at once. It delays
 * tasks and never drops one; its users bound their number.
 */
public final class Pacer {
    private final Timers timers;
    private final LongSupplier budget;

    // Owned by the context of the timers.
    private final Queue<Task> waiting = new ArrayDeque<>();
    private long spent;
    private boolean scheduled;

    private record Task(long cost, Runnable work) {}

    /** @param budget the cost after which an iteration runs no further task */
    public Pacer(Timers timers, long budget) {
        this(timers, () -> budget);
    }

    public Pacer(Timers timers, LongSupplier budget) {
        this.timers = timers;
        this.budget = budget;
    }

    public void run(long cost, Runnable work) {
        if (isFree()) {
            spend(cost);
            work.run();
        } else {
            waiting.add(new Task(cost, work));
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

    /** Adds to the cost of this iteration. A task may call this with what is known only once it has run. */
    public void spend(long cost) {
        spent += cost;
        // Schedule the reset at half the budget, so that a steady trickle of tasks never waits.
        if (!scheduled && (2 * spent >= budget.getAsLong() || !waiting.isEmpty())) {
            scheduled = true;
            timers.after(Timers.NEXT_ITERATION, this::nextIteration);
        }
    }

    private void nextIteration() {
        scheduled = false;
        spent = 0;
        while (!waiting.isEmpty() && spent < budget.getAsLong()) {
            Task next = waiting.remove();
            spend(next.cost());
            next.work().run();
        }
    }
}
