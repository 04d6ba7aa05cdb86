package dev.carabiner;

/**
 * The failure of a lock operation. In a future it has no stack trace, because it is an expected
 * outcome. {@link BlockingLocks} throws it with the caller's stack trace.
 */
public final class LockException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * @param code one of the documented error codes, such as {@code held}, {@code timeout},
     *     {@code lost}, {@code unavailable}
     */
    public LockException(String code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Copies a failure, with the stack of the current thread. */
    public LockException(LockException failure) {
        super(failure.getMessage());
        this.code = failure.code;
    }

    /** The error code, the same as on every gateway. */
    public String code() {
        return code;
    }
}
