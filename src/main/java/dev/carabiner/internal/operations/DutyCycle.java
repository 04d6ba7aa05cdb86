package dev.carabiner.internal.operations;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Runs long steps of another event loop one at a time, and pauses after each in proportion to its
 * measured duration. So the loop stays mostly free, however slow or busy the processor is. Its user
 * bounds how many steps wait. Used on the coordination context.
 */
final class DutyCycle {
    /** The ratio of pause to step. The loop needs about one more step's time for encoding. */
    private static final int PAUSE_FACTOR = 3;

    /** The longest pause. A very long step has probably just waited for a blocked loop. */
    private static final Duration PAUSE_LIMIT = Duration.ofSeconds(2);

    private final Timers timers;
    private final Ticker ticker;

    /** Completes when the last step and its pause are over. */
    private Future<Void> free = Future.succeededFuture();

    DutyCycle(Timers timers, Ticker ticker) {
        this.timers = timers;
        this.ticker = ticker;
    }

    /** Begins a step after the earlier ones. Its outcome does not wait for its pause. */
    <T> Future<T> run(Supplier<Future<T>> step) {
        Future<Void> before = free;
        Promise<Void> after = Promise.promise();
        free = after.future();
        return before.compose(now -> {
            long beganNanos = ticker.nanoTime();
            // Through compose, a step that throws fails, and has its pause too.
            return Future.succeededFuture()
                    .compose(begun -> step.get())
                    .andThen(outcome -> pause(ticker.nanoTime() - beganNanos, after));
        });
    }

    private void pause(long stepNanos, Promise<Void> over) {
        Duration pause = Duration.ofNanos(Math.min(PAUSE_FACTOR * stepNanos, PAUSE_LIMIT.toNanos()));
        timers.after(pause, over::complete);
    }
}
