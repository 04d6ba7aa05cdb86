package dev.carabiner.internal.vertx;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.ports.Timers;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Timers of one Vert.x context. Set them from any thread; the tasks run on that context. Cancel
 * them on that context.
 */
public final class ContextTimers implements Timers {
    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    /** Ticks count from here. It differs by process, so that a host's members wake apart. */
    private static final long FIRST_TICK_NANOS = System.nanoTime();

    private static final long SLOT_NANOS = 1_000_000;

    private final ContextInternal context;
    /**
     * A lock sets and cancels some ten time-outs. Those that end in the same millisecond share one
     * timer of the event loop. Owned by the context.
     */
    private final Map<Long, Slot> slots = new HashMap<>();

    public ContextTimers(Context context) {
        this.context = (ContextInternal) context;
    }

    @Override
    @CanIgnoreReturnValue
    public Timer after(Duration delay, Runnable task) {
        if (delay.isNegative() || delay.isZero()) {
            Task timer = new Task(task);
            context.runOnContext(timer);
            return timer;
        }
        return at(sinceFirstTick(), delay, task);
    }

    @Override
    @CanIgnoreReturnValue
    public Timer within(Duration delay, Runnable task) {
        long now = sinceFirstTick();
        return delay.compareTo(TICK_INTERVAL) < 0 ? after(delay, task) : at(now, untilTick(delay, now), task);
    }

    private static long sinceFirstTick() {
        return System.nanoTime() - FIRST_TICK_NANOS;
    }

    /** Schedules on the event loop: Vert.x would put each timer in a map that threads share. */
    private Timer at(long nowNanos, Duration delay, Runnable task) {
        long nanos = Math.min(TimeUnit.NANOSECONDS.convert(delay), Long.MAX_VALUE / 2);
        EventLoop loop = context.nettyEventLoop();
        if (delay.compareTo(TICK_INTERVAL) < 0 || !context.isEventLoopContext() || !loop.inEventLoop()) {
            Task timer = new Task(task);
            timer.scheduled = loop.schedule(timer, nanos, TimeUnit.NANOSECONDS);
            return timer;
        }
        Long number = (nowNanos + nanos + SLOT_NANOS - 1) / SLOT_NANOS;
        Slot slot = slots.get(number);
        if (slot == null) {
            slot = new Slot(number);
            slot.scheduled = loop.schedule(slot, number * SLOT_NANOS - nowNanos, TimeUnit.NANOSECONDS);
            slots.put(number, slot);
        }
        return slot.add(task);
    }

    @Override
    public boolean isCurrent() {
        return Contexts.isCurrent(context);
    }

    /**
     * Shortens a delay so that it ends on a 100 ms tick, where routine tasks share one wake-up.
     * Returns a delay of less than 100 ms unchanged.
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

    /** The tasks of one millisecond, in the order in which they were set. */
    private final class Slot implements Runnable {
        private final Long number;
        /** The sentinel of the circular list of tasks. */
        private final Shared head = new Shared(this, () -> {});

        private @Nullable ScheduledFuture<?> scheduled;

        Slot(Long number) {
            this.number = number;
        }

        Timer add(Runnable task) {
            Shared timer = new Shared(this, task);
            timer.before = head.before;
            timer.next = head;
            head.before.next = timer;
            head.before = timer;
            return timer;
        }

        boolean isOnItsLoop() {
            return context.nettyEventLoop().inEventLoop();
        }

        void endIfEmpty() {
            if (head.next == head && slots.remove(number, this) && scheduled != null) {
                scheduled.cancel(false);
            }
        }

        @Override
        public void run() {
            slots.remove(number, this);
            for (Shared due = head.next; due != head; due = head.next) {
                due.unlink();
                context.dispatch(due.task);
            }
        }
    }

    /** A task in the list of a slot. It links to itself once it has run or is cancelled. */
    private static final class Shared implements Timer {
        private final Slot slot;
        private final Runnable task;
        private Shared before = this;
        private Shared next = this;

        Shared(Slot slot, Runnable task) {
            this.slot = slot;
            this.task = task;
        }

        void unlink() {
            before.next = next;
            next.before = before;
            before = this;
            next = this;
        }

        @Override
        public void cancel() {
            assert slot.isOnItsLoop() : "not on the context of the timer";
            unlink();
            slot.endIfEmpty();
        }
    }
}
