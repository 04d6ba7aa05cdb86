package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.ports.Span;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.LeaseId;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The context that owns a holder's state, and its clock. This is a port, so that tests and the
 * simulation can run it. Its timers are never early by more than a millisecond, and are set on this
 * context. All other methods may be called from any thread.
 */
public interface HolderContext extends Timers {
    /** A monotonic clock in nanoseconds with no fixed origin; compare differences only. */
    long nanoTime();

    /** Creates a lease id that has never been used. */
    LeaseId newLeaseId();

    /** Runs a task on this context, after the current one. Does nothing once Vert.x has closed. */
    void run(Runnable task);

    /**
     * The same for a task that a caller awaits. Once Vert.x has closed, {@code ended} runs instead.
     */
    default void run(Runnable task, Runnable ended) {
        run(task);
    }

    /** Whether the Vert.x or the verticle that the holder belongs to is closing. */
    boolean isEnding();

    /** Creates a promise that completes on the context of the caller. */
    <T> Promise<T> promise();

    /**
     * The same, but only this context may complete it. Its future may stay incomplete until the
     * caller's context has run.
     */
    default <T> Promise<T> batchedPromise() {
        return promise();
    }

    /** The context of the caller; equal for all calls from one verticle, in any request. */
    Caller caller();

    /** The verticle that calls; equal for all calls from one instance, and empty outside verticles. */
    Optional<CallingVerticle> verticle();

    /** Begins a span of the caller's trace; empty without a tracer. */
    default Optional<Span> span(String operation, Supplier<Map<String, String>> tags) {
        return Optional.empty();
    }

    /** Wraps a handler so that it runs on the context of the caller. */
    <T> Consumer<T> here(Handler<T> handler);

    /** The context of a caller. */
    interface Caller {
        /** Creates a promise that completes on this context. */
        <T> Promise<T> promise();
    }

    /** One instance of a verticle. */
    interface CallingVerticle {
        /** The id of its deployment. */
        String id();

        /** Its class and its id, for people. */
        String name();

        /** Whether its undeployment may end the threads on which its callbacks run. */
        default boolean endsItsThreads() {
            return false;
        }

        /** Whether its undeployment has begun. */
        boolean isStopping();

        /** Whether its {@code stop()} has ended, or its {@code start()} has failed. */
        boolean isGone();

        /**
         * Runs a task, on any thread, when the verticle is gone. The undeployment waits for the
         * task's future.
         *
         * @return cancels the task; empty if the verticle is gone already
         */
        Optional<Runnable> whenGone(Supplier<Future<Void>> task);
    }
}
