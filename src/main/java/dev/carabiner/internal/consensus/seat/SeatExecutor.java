package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.ports.Timers;
import io.microraft.executor.RaftNodeExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Runs MicroRaft's tasks on the calling event loop: at once, or after the task that is running. So
 * when a call from outside into MicroRaft returns, MicroRaft has done its work.
 */
final class SeatExecutor implements RaftNodeExecutor {
    private final Timers timers;
    private final SeatClock clock;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Deque<Runnable> idleTasks = new ArrayDeque<>();
    private boolean running;
    private boolean runningIdleTasks;
    private boolean ended;

    SeatExecutor(Timers timers, SeatClock clock) {
        this.timers = timers;
        this.clock = clock;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        if (running) {
            return;
        }
        running = true;
        clock.advance();
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        } finally {
            running = false;
        }
        runIdleTasks();
    }

    /**
     * Runs a task when MicroRaft has no tasks left. It has then produced all its messages, and the
     * task may safely use the seat, or end it. Such tasks run in order, and never one inside another:
     * a commit can complete hundreds of operations whose callers each propose the next.
     */
    void whenIdle(Runnable task) {
        idleTasks.add(task);
        runIdleTasks();
    }

    private void runIdleTasks() {
        if (running || runningIdleTasks) {
            return;
        }
        runningIdleTasks = true;
        try {
            for (Runnable next = idleTasks.poll(); next != null; next = idleTasks.poll()) {
                next.run();
            }
        } finally {
            runningIdleTasks = false;
        }
    }

    @Override
    public void submit(Runnable task) {
        execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        if (!ended) {
            Duration real = SeatClock.toRealTime(Duration.ofNanos(unit.toNanos(delay)));
            Runnable unlessEnded = () -> {
                if (!ended) {
                    execute(task);
                }
            };
            // Only heartbeats may fire early. Election timeouts must keep their random lengths.
            var _ = real.equals(Seat.HEARTBEAT_INTERVAL)
                    ? timers.within(real, unlessEnded)
                    : timers.after(real, unlessEnded);
        }
    }

    /** Keeps all scheduled tasks from running. */
    void end() {
        ended = true;
    }
}
