package dev.carabiner;

import io.vertx.core.Future;

/**
 * The live instance of one key, with typed messages. Its methods and timers run on the context on
 * which {@link Keyed#entities} was called, one at a time: each begins when the future of the one
 * before has completed.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
@FunctionalInterface
public interface TypedEntity<M, R> {
    /**
     * Handles a message.
     *
     * @return the reply. With an {@link EntityRefusal}, the instance stays. Any other failure is
     *     logged and ends the instance, because its state may no longer be that of the store. The
     *     next message loads it again
     */
    Future<R> handle(M message);

    /** Closes this instance, as {@link Entity#close} does. It is also called after a failure. */
    default Future<?> close() {
        return Future.succeededFuture();
    }
}
