package dev.carabiner.sim.service;

import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The contexts of one simulated process: that of its holders, and one {@link Loop} for each caller.
 * They are paused and killed together.
 */
final class SimulationHolder implements HolderContext {
    /** Longer than a release and the next grant take, so that a caller can hear too late. */
    private static final Duration MAX_LAG = Duration.ofMillis(4);

    private final SimScheduler scheduler;
    private final SimContext context;
    private final String name;
    private final Caller own = new Caller() {
        @Override
        public <T> Promise<T> promise() {
            return completing(context::run);
        }
    };

    // Owned by the simulation, which has one thread.
    private Optional<Loop> calling = Optional.empty();
    private long leases;
    private boolean crashed;

    SimulationHolder(SimScheduler scheduler, SimContext context) {
        this(scheduler, context, context.name().replace('#', '.'));
    }

    /** @param name tells the lease ids of this holder from those of others on the same context */
    SimulationHolder(SimScheduler scheduler, SimContext context, String name) {
        this.name = name;
        this.scheduler = scheduler;
        this.context = context;
    }

    /** The context of a caller. It runs its tasks in order, each after a short delay. */
    final class Loop implements Caller {
        private final Optional<CallingVerticle> verticle;
        private long lastNanos;

        private Loop(Optional<CallingVerticle> verticle) {
            this.verticle = verticle;
        }

        void run(Runnable task) {
            long lag = scheduler.between(Duration.ZERO, MAX_LAG).toNanos();
            lastNanos = Math.max(lastNanos + 1, scheduler.nowNanos() + lag);
            context.runAfter(Duration.ofNanos(lastNanos - scheduler.nowNanos()), () -> enter(task));
        }

        /** Runs a task after a random delay of at most {@code most}. */
        void within(Duration most, Runnable task) {
            context.runAfter(scheduler.between(Duration.ZERO, most), () -> enter(task));
        }

        /** Ends the process without notice, while its context goes on for others. */
        void crash() {
            crashed = true;
        }

        private void enter(Runnable task) {
            calling = Optional.of(this);
            unlessCrashed(task).run();
            calling = Optional.empty();
        }

        @Override
        public <T> Promise<T> promise() {
            return completing(this::run);
        }
    }

    Loop loopOf(CallingVerticle verticle) {
        return new Loop(Optional.of(verticle));
    }

    Loop loopOutsideVerticles() {
        return new Loop(Optional.empty());
    }

    /** A promise whose future completes in a task of {@code executor}. */
    private static <T> Promise<T> completing(Consumer<Runnable> executor) {
        Promise<T> here = Promise.promise();
        Promise<T> there = Promise.promise();
        here.future().onComplete(outcome -> executor.accept(() -> there.handle(outcome)));
        return new Promise<>() {
            @Override
            public boolean tryComplete(T result) {
                return here.tryComplete(result);
            }

            @Override
            public boolean tryFail(Throwable cause) {
                return here.tryFail(cause);
            }

            @Override
            public Future<T> future() {
                return there.future();
            }
        };
    }

    @Override
    public long nanoTime() {
        return context.nanoTime();
    }

    @Override
    public LeaseId newLeaseId() {
        return new LeaseId(name + "-" + ++leases);
    }

    @Override
    public void run(Runnable task) {
        context.run(unlessCrashed(task));
    }

    private Runnable unlessCrashed(Runnable task) {
        return () -> {
            if (!crashed) {
                task.run();
            }
        };
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return context.after(delay, unlessCrashed(task));
    }

    @Override
    public Timer within(Duration delay, Runnable task) {
        return context.within(delay, unlessCrashed(task));
    }

    @Override
    public boolean isCurrent() {
        return context.isCurrent() && calling.isEmpty();
    }

    @Override
    public boolean isEnding() {
        return false;
    }

    @Override
    public <T> Promise<T> promise() {
        return caller().promise();
    }

    @Override
    public Caller caller() {
        return calling.isPresent() ? calling.get() : own;
    }

    @Override
    public Optional<CallingVerticle> verticle() {
        return calling.flatMap(loop -> loop.verticle);
    }

    @Override
    public <T> Consumer<T> here(Handler<T> handler) {
        Loop loop = calling.orElseThrow();
        return value -> loop.run(() -> handler.handle(value));
    }
}
