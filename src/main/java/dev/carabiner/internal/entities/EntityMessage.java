package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;

/** A message at its host, which answers or refuses it once. A port. */
public non-sealed interface EntityMessage extends Mail {
    /** Why the sender gets no answer of the entity. */
    enum Failure {
        /** Not delivered. The sender looks for the key's host, and sends the message there. */
        MOVED,
        /** Not delivered, and the caller is notified. */
        REFUSED,
        /** Delivered, but the lease has ended since. */
        UNKNOWN
    }

    String key();

    long opening();

    /** How many steps lie between an outside caller and this message; 0 if no step has sent it. */
    int depth();

    /** When the sender stops waiting, by the host's clock. */
    long deadlineNanos();

    /** Calls the entity, on the context of its step. Never throws. */
    Future<Object> deliverTo(Entity entity);

    void answer(AsyncResult<?> outcome);

    void fail(Failure how, String why);
}
