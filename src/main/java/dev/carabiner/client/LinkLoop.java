package dev.carabiner.client;

import dev.carabiner.internal.holder.lease.ClientOwner;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Optional;

/** The event loop on which a link works, with its clock and its timers. */
record LinkLoop(Vertx vertx, Context context, Ticker ticker, Timers timers) {

    /** Returns the loop for a link that the calling context creates. */
    static LinkLoop of(Vertx vertx) {
        Context caller = vertx.getOrCreateContext();
        // A context of its own, which does not close with any other: the timers and sockets of a
        // verticle's context end with that verticle, and those of other contexts end while Vert.x
        // closes, when the client still has leases to release.
        Context context = caller.get(ClientOwner.class) != null ? caller : Contexts.createLasting(vertx);
        return new LinkLoop(vertx, context, new SystemTicker(), new ContextTimers(context));
    }

    /** Returns the code of Carabiner that runs a client on this loop, if the user does not. */
    Optional<ClientOwner> embedder() {
        return Optional.ofNullable(context.get(ClientOwner.class));
    }
}
