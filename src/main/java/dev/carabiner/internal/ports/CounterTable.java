package dev.carabiner.internal.ports;

import io.vertx.core.Future;
import java.util.OptionalLong;

/** The counters of the cluster, which start at 0. */
public interface CounterTable {
    /** What a failure of {@link #count} means for its change. */
    enum FailureKind {
        /** Nothing was changed, and a retry may succeed. */
        NOT_APPLIED,
        /** Nothing was changed, because there is no room for a further counter. */
        FULL,
        /** The change may have been applied. */
        UNKNOWN
    }

    /**
     * Changes a counter at most once.
     *
     * @param expected writes {@code value} if the counter has this value; empty: adds {@code value}
     * @return the new value; with {@code expected}, 1 if {@code value} was written, else 0
     */
    Future<Long> count(String counter, OptionalLong expected, long value);

    FailureKind kindOf(Throwable failure);
}
