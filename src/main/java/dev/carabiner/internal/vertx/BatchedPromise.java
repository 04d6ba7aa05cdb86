package dev.carabiner.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.RejectedExecutionException;

/**
 * A promise of the context of a caller, which wakes that context together with other responses. Like
 * the promises of Vert.x, it throws if a listener waits on a context that has ended. Complete it
 * once, from one thread.
 */
public final class BatchedPromise<T> implements Promise<T> {
    private final Context caller;
    private final Promise<T> promise;
    private boolean completed;

    public BatchedPromise(Context caller) {
        this.caller = caller;
        this.promise = Contexts.promise(caller);
    }

    @Override
    public boolean tryComplete(T result) {
        if (completed) {
            return false;
        }
        completed = true;
        if (!caller.isEventLoopContext()) {
            return promise.tryComplete(result);
        }
        try {
            Wakeups.runOn(caller, () -> promise.complete(result));
        } catch (RejectedExecutionException ended) {
            promise.complete(result); // The future still shows its outcome.
        }
        return true;
    }

    /** Fails at once: this may be the last thing that happens before Vert.x closes. */
    @Override
    public boolean tryFail(Throwable cause) {
        boolean first = !completed;
        completed = true;
        return first && promise.tryFail(cause);
    }

    @Override
    public Future<T> future() {
        return promise.future();
    }
}
