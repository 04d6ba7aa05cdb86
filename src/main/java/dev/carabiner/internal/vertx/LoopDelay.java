package dev.carabiner.internal.vertx;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * Measures how late the timers of an event loop fire. Whatever keeps the loop busy, or keeps the
 * process from running, delays all other work on the loop by as much. The measurement ends when its
 * timers do.
 */
public final class LoopDelay {
    private static final Duration MEASURING_INTERVAL = Duration.ofMillis(100);

    private final Timers timers;
    private final LongConsumer observer;

    private LoopDelay(Timers timers, LongConsumer observer) {
        this.timers = timers;
        this.observer = observer;
    }

    /**
     * Starts to measure the event loop of the caller, ten times a second.
     *
     * @param timers of that event loop
     * @param observer gets each delay, in nanoseconds
     */
    public static void measure(Timers timers, LongConsumer observer) {
        new LoopDelay(timers, observer).arm();
    }

    private void arm() {
        long now = System.nanoTime();
        Duration delay = ContextTimers.untilTick(MEASURING_INTERVAL, now);
        // Set each timer only after the one before has fired, so that one stall counts as one long
        // delay and not as ten.
        timers.after(delay, () -> {
            observer.accept(Math.max(0, System.nanoTime() - now - delay.toNanos()));
            arm();
        });
    }
}
