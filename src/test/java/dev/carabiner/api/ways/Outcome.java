package dev.carabiner.api.ways;

import java.util.Locale;

/** What a caller sees. */
enum Outcome {
    GRANTED,
    HELD,
    TIMEOUT,
    /** The way does not tell {@link #HELD} from {@link #TIMEOUT}. */
    NOT_ACQUIRED,
    UNAVAILABLE,
    /** The caller's own library has failed to connect. */
    NO_CONNECTION,
    DENIED,
    CANCELLED,
    LOST,
    /** The call has ended as a success. */
    RELEASED,
    /** The lock has no holder and no waiter. */
    FREE,
    /** The lock still has the holder that it had. */
    KEPT;

    /** Reads an error code, or the name of an outcome in lower case. */
    static Outcome of(String code) {
        return code.equals("unauthenticated") ? DENIED : valueOf(code.toUpperCase(Locale.ROOT));
    }
}
