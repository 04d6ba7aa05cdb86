package dev.carabiner.config;

/**
 * Thrown for a setting that cannot be used. The message names the key, the value, what was
 * expected, and where the value was written.
 */
public final class InvalidOptionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** Creates one with this message. */
    public InvalidOptionException(String message) {
        super(message);
    }

    /** Creates one with this message and cause. */
    public InvalidOptionException(String message, Throwable cause) {
        super(message, cause);
    }
}
