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
         * The message was certainly not delivered, and the sender may send it again. The key is
         * changing owner, or its owner is overloaded or has no consumer for the address.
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

    /**
     * The code that the handler passed to {@link KeyedMessage#fail}, 500 if it threw, or 413 if its
     * reply exceeded 8 MiB. For the other reasons 503 ({@code UNAVAILABLE}), 408 ({@code TIMEOUT})
     * or 413 ({@code TOO_LARGE}).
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
