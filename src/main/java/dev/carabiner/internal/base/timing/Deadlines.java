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
import java.util.function.Supplier;

/**
 * Puts timeouts on calls that may never complete. A call ends with its response, at its deadline,
 * or when this object is closed, whichever comes first. Call it, and complete the calls, on the
 * context of the timers.
 */
public final class Deadlines {
    /** How often {@link #hedged} sends a read. */
    private static final int ATTEMPT_LIMIT = 5;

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

    /**
     * Sends a read, and another after each {@code interval} without an outcome, in case it was lost.
     * The first outcome of any attempt counts, so a register that is merely slow still serves. That is
     * safe because a read confirms what arrived before it was sent, and all are sent after this call.
     * Fails as {@link #within} does after {@value #ATTEMPT_LIMIT} intervals.
     */
    public <T> Future<T> hedged(Duration interval, String what, Supplier<Future<T>> read) {
        Promise<T> first = Promise.promise();
        attempt(interval, read, first, ATTEMPT_LIMIT);
        return within(interval.multipliedBy(ATTEMPT_LIMIT), what, first.future())
                .onFailure(first::tryFail);
    }

    private <T> void attempt(Duration interval, Supplier<Future<T>> read, Promise<T> first, int left) {
        read.get().onComplete(first::tryComplete, first::tryFail);
        if (left > 1 && !first.future().isComplete()) {
            Timers.Timer next = timers.after(interval, () -> attempt(interval, read, first, left - 1));
            first.future().onComplete(outcome -> next.cancel());
        }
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
