package dev.carabiner.internal.base.timing;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts timeouts on calls that may never complete. A call ends with its response, at its deadline,
 * or when this object is closed, whichever comes first. Call it, and complete the calls, on the
 * context of the timers.
 */
public final class Deadlines {
    private final Timers timers;

    // Owned by the context of the timers.
    private final Map<Promise<?>, Timers.Timer> pending = new LinkedHashMap<>();
    private Optional<Throwable> closed = Optional.empty();

    public Deadlines(Timers timers) {
        this.timers = timers;
    }

    /**
     * Completes as {@code call} does, but fails with {@code unavailable} if that takes longer than
     * {@code limit}. A later response is ignored. So after a failure the call may have taken
     * effect, may still do so, or may never.
     *
     * @param what names the call in error messages
     */
    public <T> Future<T> within(Duration limit, String what, Future<T> call) {
        if (call.isComplete()) {
            return call;
        }
        if (closed.isPresent()) {
            return Future.failedFuture(closed.get());
        }
        Promise<T> promise = Promise.promise();
        pending.put(promise, timers.after(limit, () -> {
            pending.remove(promise);
            promise.fail(new OperationFailure(
                    ErrorCode.UNAVAILABLE, what + ": no response within " + limit.toMillis() + " ms"));
        }));
        call.onComplete((result, failure) -> {
            Timers.Timer deadline = pending.remove(promise);
            if (deadline != null) { // Otherwise the call has timed out, or this object has closed.
                deadline.cancel();
                promise.complete(result, failure);
            }
        });
        return promise.future();
    }

    /** Fails all pending calls, and all later ones, with this failure. */
    public void close(Throwable why) {
        closed = Optional.of(why);
        List<Map.Entry<Promise<?>, Timers.Timer>> ended = List.copyOf(pending.entrySet());
        pending.clear();
        ended.forEach(wait -> wait.getValue().cancel());
        ended.forEach(wait -> wait.getKey().fail(why));
    }
}
