package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.report.Sample;

/** One side of a contest. */
record Side(String name, Work work) {
    interface Work {
        /** Works for the length of a time slot. */
        @CanIgnoreReturnValue
        Sample during(TimeSlot slot) throws Exception;
    }

    /** Says that a side is not at hand, which is no failure of the bench. */
    static final class AbsentException extends Exception {
        private static final long serialVersionUID = 1;

        AbsentException(String reason) {
            super(reason);
        }
    }
}
