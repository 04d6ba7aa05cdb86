package dev.carabiner.internal.member;

import dev.carabiner.internal.entities.messaging.StepContexts;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.scope.CallerScopes;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Verticles;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** Keeps a caller that a member's shutdown waits for from waiting for that shutdown. */
public final class CloseFutures {
    private CloseFutures() {}

    /** Returns the future to give to the caller of {@code close()}. Call this on its context. */
    public static Future<Void> forCaller(Vertx vertx, HolderLocks locks, Future<Void> closed) {
        Context caller = Contexts.current(vertx);
        if (locks.isCalledByWork()
                || StepContexts.current(vertx).isPresent()
                || (caller != null && Verticles.isStopping(caller))) {
            return Future.succeededFuture();
        }
        if (caller == null || !Contexts.isOfVerticle(caller) || closed.isComplete()) {
            return closed;
        }
        // The verticle may block its own thread for the future, or its stop() may wait for work that
        // waits for the future. Only time tells.
        Promise<Void> unblocked = Promise.promise();
        caller.runOnContext(unblocked::complete);
        Promise<Void> response = Promise.promise();
        Future.join(unblocked.future(), locks.workEnded())
                .timeout(CallerScopes.WORK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(stuck -> response.tryComplete());
        closed.onComplete(response::tryComplete, response::tryFail);
        return response.future();
    }
}
