package dev.carabiner;

/**
 * An entity's refusal of a message, such as "no funds". The instance stays, and nothing is logged.
 * The sender gets the text, in a {@link KeyedException} with the code 409, or as {@code conflict}.
 * It is an expected outcome, so it has no stack trace.
 */
public final class EntityRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates a refusal with a text for the sender, which may be a client. */
    public EntityRefusal(String text) {
        super(text, null, false, false);
    }
}
