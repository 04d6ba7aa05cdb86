package dev.carabiner.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for a condition on the caller's context. A method that composes a timer with itself cannot
 * wait for long: its nested futures complete each other in the end, which overflows the stack.
 */
public final class Polls {
    private static final long INTERVAL_MILLIS = 20;

    private Polls() {}

    /** Completes when the condition holds, which may be at once. Fails if it throws, or if the context closes. */
    public static Future<Void> until(Vertx vertx, BooleanSupplier condition) {
        return until(vertx, condition, Future::succeededFuture);
    }

    /** @param step runs after each pause; its failure ends the wait */
    static Future<Void> until(Vertx vertx, BooleanSupplier condition, Supplier<Future<Void>> step) {
        return Future.future(done -> poll(vertx, condition, step, done));
    }

    private static void poll(Vertx vertx, BooleanSupplier condition, Supplier<Future<Void>> step, Promise<Void> done) {
        if (condition.getAsBoolean()) {
            done.complete();
            return;
        }
        vertx.timer(INTERVAL_MILLIS)
                .compose(later -> step.get())
                .map(stepped -> {
                    poll(vertx, condition, step, done);
                    return null;
                })
                .onFailure(done::tryFail);
    }
}
