package dev.carabiner;

import io.vertx.core.json.JsonObject;

/**
 * The failure of a lock operation. In a future it has no stack trace, because it is an expected
 * outcome. {@link BlockingLocks} throws it with the caller's stack trace.
 */
public final class LockException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final transient JsonObject details;

    /**
     * @param code one of the documented error codes, such as {@code held}, {@code timeout},
     *     {@code lost}, {@code unavailable}
     */
    public LockException(String code, String message) {
        this(code, message, new JsonObject());
    }

    public LockException(String code, String message, JsonObject details) {
        super(message, null, false, false);
        this.code = code;
        this.details = details;
    }

    /** Copies a failure, with the stack of the current thread. */
    public LockException(LockException failure) {
        super(failure.getMessage());
        this.code = failure.code;
        this.details = failure.details;
    }

    /** The error code, the same as on every gateway. */
    public String code() {
        return code;
    }

    /** The details of the member's error, such as {@code field} and {@code max}; may be empty. */
    public JsonObject details() {
        return details == null ? new JsonObject() : details; // Null after deserialization.
    }
}
