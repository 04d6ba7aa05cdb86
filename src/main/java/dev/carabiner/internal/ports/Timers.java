package dev.carabiner.internal.ports;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;

/**
 * Runs tasks later, on the context that set them unless an implementation names another
 * one. A port.
 */
public interface Timers {
    /** The shortest delay that lets the event loop read its sockets and run its timers first. */
    Duration NEXT_ITERATION = Duration.ofNanos(1);

    /**
     * Returns the delay after a small piece of work that has a deadline. Other tasks run after each
     * piece, but sockets are read only after every 16th, because a busy loop iterates slowly.
     */
    static Duration afterPiece(int number) {
        return number % 16 == 0 ? NEXT_ITERATION : Duration.ZERO;
    }

    /**
     * Runs {@code task} once, {@code delay} from now. A delay of zero or less runs it as soon as
     * the current task has ended.
     */
    @CanIgnoreReturnValue
    Timer after(Duration delay, Runnable task);

    /**
     * As {@link #after}, for routine work that may come up to 100 ms early. Such tasks then run
     * together, so they share one wake-up of the thread, and their messages share one write.
     */
    @CanIgnoreReturnValue
    default Timer within(Duration delay, Runnable task) {
        return after(delay, task);
    }

    /** Whether the caller runs on the context of these timers. For assertions. */
    default boolean isCurrent() {
        return true;
    }

    /** A scheduled task. */
    interface Timer {
        /** Cancels the task; does nothing if it has run. */
        void cancel();
    }
}
