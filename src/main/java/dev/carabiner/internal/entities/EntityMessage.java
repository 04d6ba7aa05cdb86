package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** A message at its host, which answers or refuses it once. A port. */
public non-sealed interface EntityMessage extends Mail {
    /** Why the sender gets no response from the entity. */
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

    /** Runs the load that this message causes, on the context of that step. Never throws. */
    default Future<Entity> load(Supplier<Future<Entity>> factory) {
        return factory.get();
    }

    /** Calls the entity, on the context of its step. Never throws. */
    Future<Object> deliverTo(Entity entity);

    void respond(AsyncResult<?> outcome);

    void fail(Failure how, String why);
}
