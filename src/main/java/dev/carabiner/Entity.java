package dev.carabiner;

import io.vertx.core.Future;

/**
 * The live instance of one key. Its methods run on the context on which {@link Keyed#entities} was
 * called, one at a time: each begins when the future of the one before has completed.
 */
@FunctionalInterface
public interface Entity {
    /**
     * Handles a message. Two entities that wait for each other's replies both time out.
     *
     * @return the reply. A failure reaches the sender with the reason {@code HANDLER} and is logged,
     *     and the instance stays loaded. To set headers, a codec or a failure code, call
     *     {@link KeyedMessage#reply} or {@link KeyedMessage#fail} before the future completes; the
     *     future's result is then ignored.
     */
    Future<?> handle(KeyedMessage<Object> message);

    /**
     * Closes this instance because it was idle, the host has too many instances, its partition
     * moves, or its lease is lost. A crash skips this call, so store the state before you reply. A
     * failure is logged.
     */
    default Future<?> close() {
        return Future.succeededFuture();
    }
}
