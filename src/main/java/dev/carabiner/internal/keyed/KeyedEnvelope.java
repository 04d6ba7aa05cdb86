package dev.carabiner.internal.keyed;

/**
 * What a keyed message carries besides its body and its sender's headers.
 *
 * @param key any text, including the empty one
 * @param version of the ring by which the message was sent; for an entity, the opening of its partition
 * @param forwarded whether a member that did not own the key has passed the message on; it must not
 *     be passed on again
 * @param send whether the sender wants to know that the message was delivered, and no reply
 * @param timeoutMillis how long the sender waits from now on
 * @param depth above 0 if a step of an entity has sent the message
 */
public record KeyedEnvelope(String key, long version, boolean forwarded, boolean send, long timeoutMillis, int depth) {
    /** Whether this asks a host for its openings. Entities never forward, so the flag is free. */
    public boolean asksForOpenings() {
        return forwarded;
    }
}
