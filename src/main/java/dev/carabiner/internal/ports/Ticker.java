package dev.carabiner.internal.ports;

import java.util.OptionalLong;

/** The clocks of a member. A port: a simulation runs them fast, slow and backwards. */
public interface Ticker {
    /** A monotonic clock in nanoseconds with no fixed origin; compare differences only. */
    long nanoTime();

    /**
     * The wall clock, in milliseconds since 1970. Used for display, as the base of fencing tokens,
     * and to number a new timeline, which decides between forked histories. No timeout depends on it.
     */
    long wallMillis();

    /** The processor time that the calling thread has used; empty if that is not known. */
    default OptionalLong processorNanos() {
        return OptionalLong.empty();
    }

    /** The processor time that all threads of this process have used; empty if that is not known. */
    default OptionalLong jvmProcessorNanos() {
        return OptionalLong.empty();
    }

    /** The elapsed time of all finished JIT compilations; empty if that is not known. */
    default OptionalLong compilationNanos() {
        return OptionalLong.empty();
    }
}
