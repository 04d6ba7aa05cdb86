package dev.carabiner.internal.vertx;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Timers of one Vert.x context. Set them from any thread; the tasks run on that context. Cancel
 * them on that context.
 */
public final class ContextTimers implements Timers {
    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    /** Differs between the members of one host, which should not all wake at once. */
    private static final long FIRST_TICK_NANOS = System.nanoTime();

    private final ContextInternal context;

    public ContextTimers(Context context) {
        this.context = (ContextInternal) context;
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        Task timer = new Task(task);
        if (delay.isNegative() || delay.isZero()) {
            context.runOnContext(timer);
        } else {
            // A lock sets and cancels some ten timers. Those of Vert.x do the same as this, and
            // also enter each into one map that all threads share.
            timer.scheduled =
                    context.nettyEventLoop().schedule(timer, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        }
        return timer;
    }

    @Override
    public Timer within(Duration delay, Runnable task) {
        return after(untilTick(delay, System.nanoTime() - FIRST_TICK_NANOS), task);
    }

    @Override
    public boolean isCurrent() {
        return Contexts.isCurrent(context);
    }

    /**
     * Shortens a delay so that it ends at a tick. One that is shorter than a tick stays.
     *
     * @param nowNanos the time since any tick
     */
    public static Duration untilTick(Duration delay, long nowNanos) {
        return delay.compareTo(TICK_INTERVAL) < 0
                ? delay
                : delay.minusNanos(Math.floorMod(nowNanos + delay.toNanos(), TICK_INTERVAL.toNanos()));
    }

    /** A task that waits for its time, or in the queue of the context. */
    private final class Task implements Timer, Runnable, Handler<Void> {
        private final Runnable task;

        // Owned by the context.
        private @Nullable ScheduledFuture<?> scheduled;
        private boolean cancelled;

        Task(Runnable task) {
            this.task = task;
        }

        /** Runs on the event loop, which is not the thread of a worker context. */
        @Override
        public void run() {
            context.emit(this);
        }

        @Override
        public void handle(Void now) {
            if (!cancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            if (scheduled != null) {
                scheduled.cancel(false);
            }
        }
    }
}
