package dev.carabiner;

/** The failure of a keyed message. It is an expected outcome, so it has no stack trace. */
public final class KeyedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final int failureCode;
    private final long ringVersion;

    /** What the sender knows about the message. */
    public enum Reason {
        /**
         * The message was certainly not delivered, because the key is changing owner, its owner is overloaded or has no
         * consumer, or a gateway has refused it. {@link #isRetryable} tells whether to send it again.
         */
        UNAVAILABLE,
        /**
         * It is unknown whether the message was delivered: no reply arrived in time, or the
         * connection to the owner closed.
         */
        TIMEOUT,
        /**
         * The message was not delivered, because it is for another member and exceeds 8 MiB,
         * including its key and headers.
         */
        TOO_LARGE,
        /** The message was delivered, and the handler called {@link KeyedMessage#fail} or threw. */
        HANDLER
    }

    /** Creates a failure without a ring version, for example in a test. */
    public KeyedException(Reason reason, int failureCode, String message) {
        this(reason, failureCode, message, 0);
    }

    KeyedException(Reason reason, int failureCode, String message, long ringVersion) {
        super(message, null, false, false);
        this.reason = reason;
        this.failureCode = failureCode;
        this.ringVersion = ringVersion;
    }

    public Reason reason() {
        return reason;
    }

    /** Whether the handler has refused the message, as with an {@link EntityRefusal}. The text is the handler's. */
    public boolean isRefusal() {
        return reason == Reason.HANDLER && failureCode == ErrorCode.CONFLICT.status();
    }

    /**
     * Whether the message was certainly not delivered, and the cluster may take it later. Retry with
     * back-off, through a client or member that is still open.
     */
    public boolean isRetryable() {
        return reason == Reason.UNAVAILABLE
                && (failureCode == ErrorCode.UNAVAILABLE.status() || failureCode == ErrorCode.TOO_MANY.status());
    }

    /**
     * The code that the handler passed to {@link KeyedMessage#fail}, 500 if it threw, or 413 if its
     * reply exceeded 8 MiB. For the other reasons 503 ({@code UNAVAILABLE}), 408 ({@code TIMEOUT})
     * or 413 ({@code TOO_LARGE}). At a client, {@code UNAVAILABLE} may also have 400, 401, 403 or 429.
     */
    public int failureCode() {
        return failureCode;
    }

    /**
     * The ring version of the member that refused or abandoned the message; 0 if the handler failed
     * it.
     */
    public long ringVersion() {
        return ringVersion;
    }
}
