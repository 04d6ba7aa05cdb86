package dev.carabiner.internal.holder.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.ports.Span;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.vertx.BatchedPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Spans;
import dev.carabiner.internal.vertx.Verticles;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An event-loop context that belongs to no verticle. The timers of a verticle's context end when
 * the verticle is undeployed, but the holder must continue to renew the leases of other verticles.
 */
public final class OwnContext implements HolderContext {
    /** The caller once Vert.x has closed. The futures of earlier callers accept no listeners. */
    private static final Caller AFTER_THE_END = Promise::promise;

    private final Vertx vertx;
    private final Context context;
    private final Context owner;
    private final Timers timers;
    /** Serves callers outside any context of this Vert.x, so that no call creates a new one. */
    private final Context outside;

    /**
     * @param context an event-loop context that belongs to no verticle
     * @param owner the holder ends when this context closes, or with Vert.x
     */
    public OwnContext(Vertx vertx, Context context, Context owner) {
        this.owner = owner;
        this.vertx = vertx;
        this.context = context;
        this.timers = new ContextTimers(context);
        this.outside = Contexts.create(vertx);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public LeaseId newLeaseId() {
        return new LeaseId(UUID.randomUUID().toString());
    }

    @Override
    public boolean isEnding() {
        return Contexts.isClosed(owner) || Contexts.isClosing(vertx);
    }

    @Override
    public void run(Runnable task) {
        run(task, () -> {});
    }

    @Override
    public void run(Runnable task, Runnable ended) {
        Contexts.run(context, task, ended);
    }

    @Override
    @CanIgnoreReturnValue
    public Timer after(Duration delay, Runnable task) {
        // Round down: an early wake-up rechecks the clock, a late one could outlive the lease.
        return timers.after(Duration.ofMillis(Math.max(1, delay.toMillis())), task);
    }

    @Override
    @CanIgnoreReturnValue
    public Timer within(Duration delay, Runnable task) {
        return timers.within(delay, task);
    }

    @Override
    public boolean isCurrent() {
        return timers.isCurrent();
    }

    @Override
    public <T> Promise<T> promise() {
        return Contexts.promise(vertx.getOrCreateContext());
    }

    @Override
    public <T> Promise<T> batchedPromise() {
        return new BatchedPromise<>(vertx.getOrCreateContext());
    }

    @Override
    public Caller caller() {
        if (Contexts.hasEnded(context)) {
            return AFTER_THE_END;
        }
        Context caller = Contexts.current(vertx);
        // Vert.x wraps the context of a verticle in another one for each request that it serves.
        return new CallerContext(caller == null ? outside : Contexts.root(caller));
    }

    private record CallerContext(Context context) implements Caller {
        @Override
        public <T> Promise<T> promise() {
            return Contexts.promise(context);
        }
    }

    @Override
    public Optional<CallingVerticle> verticle() {
        // It may run on another Vert.x, such as that of an application which embeds a member.
        return Optional.ofNullable(Vertx.currentContext())
                .filter(caller -> caller.deploymentID() != null)
                .map(caller -> new VerticleContext(Contexts.root(caller)));
    }

    private record VerticleContext(Context context) implements CallingVerticle {
        @Override
        public String id() {
            return context.deploymentID();
        }

        @Override
        public String name() {
            return Verticles.name(context);
        }

        @Override
        public boolean endsItsThreads() {
            return !context.isEventLoopContext();
        }

        @Override
        public boolean isStopping() {
            return Verticles.isStopping(context);
        }

        @Override
        public boolean isGone() {
            return Contexts.isClosed(context);
        }

        @Override
        public Optional<Runnable> whenGone(Supplier<Future<Void>> task) {
            Closeable hook = done -> task.get().onComplete(done);
            return Contexts.tryOnClose(context, hook)
                    ? Optional.of(() -> Contexts.forget(context, hook))
                    : Optional.empty();
        }
    }

    @Override
    public <T> Consumer<T> here(Handler<T> handler) {
        Context caller = vertx.getOrCreateContext();
        return value -> caller.runOnContext(now -> handler.handle(value));
    }

    @Override
    public Optional<Span> span(String operation, Supplier<Map<String, String>> tags) {
        Context caller = Vertx.currentContext();
        return Spans.of(caller == null ? outside : caller).map(spans -> spans.call(operation, tags.get()));
    }
}
