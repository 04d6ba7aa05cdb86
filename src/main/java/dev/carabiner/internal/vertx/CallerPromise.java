package dev.carabiner.internal.vertx;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Promises a response to a caller on one context, while another context does the work. It completes
 * on the context of the caller, whichever thread completes it. Only the first outcome counts.
 *
 * <p>A context can end while its caller waits: that of a worker verticle with threads of its own
 * ends with the verticle, and every context with its Vert.x. Vert.x then rejects tasks for it. In
 * that case the promise completes at once, in the thread that completes it, because the caller may
 * have something to give back, or a thread of its own that waits.
 */
public final class CallerPromise<T> implements Completable<T> {
    private final Context caller;
    private final Promise<T> promise = Promise.promise();

    public CallerPromise(Context caller) {
        this.caller = caller;
    }

    /**
     * Returns a promise that completes on the current context. That may belong to another Vert.x,
     * such as that of an application which serves the gateways.
     *
     * @param vertx gives a context to a thread that has none
     */
    public static <T> CallerPromise<T> here(Vertx vertx) {
        Context current = Vertx.currentContext();
        return new CallerPromise<>(current == null ? vertx.getOrCreateContext() : current);
    }

    /**
     * Makes a call on the context {@code owner}, and responds on that of the caller. The future
     * completes whenever that of the call does; it also fails as {@link #completedBy} says.
     */
    public static <T> Future<T> call(Vertx vertx, Context owner, Supplier<Future<T>> call) {
        CallerPromise<T> promise = here(vertx);
        return promise.completedBy(owner, () -> call.get().onComplete(promise));
    }

    /**
     * Runs a task on the context {@code owner}; the task has to complete this promise. The promise
     * fails with {@code unavailable} if that context has ended, and with the exception if the task
     * throws one.
     */
    public Future<T> completedBy(Context owner, Runnable task) {
        try {
            owner.runOnContext(now -> {
                try {
                    task.run();
                } catch (RuntimeException thrown) {
                    fail(thrown);
                }
            });
        } catch (RejectedExecutionException ended) {
            promise.tryFail(new OperationFailure(ErrorCode.UNAVAILABLE, "this Vert.x is closed"));
        }
        return promise.future();
    }

    /** Returns the context of the caller. */
    public Context context() {
        return caller;
    }

    public Future<T> future() {
        return promise.future();
    }

    @Override
    public void complete(T result, @Nullable Throwable failure) {
        try {
            Wakeups.runOn(caller, () -> tell(result, failure));
        } catch (RejectedExecutionException ended) {
            tell(result, failure);
        }
    }

    private void tell(T result, @Nullable Throwable failure) {
        if (failure == null) {
            promise.tryComplete(result);
        } else {
            promise.tryFail(failure);
        }
    }
}
