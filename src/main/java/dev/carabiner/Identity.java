package dev.carabiner;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A user that an application has authenticated, with a subject and scopes. See
 * {@link Carabiner#router(java.util.function.Function)}.
 *
 * @param subject who the user is; leases are bound to it. 1 to 256 bytes of printable characters
 * @param scopes what the user may do, written as for access tokens: {@code lock:read},
 *     {@code lock:write:orders/}, {@code ring:read} or {@code admin}
 * @param expires when the member closes the user's WebSockets; empty for no expiry
 */
public record Identity(String subject, List<String> scopes, Optional<Instant> expires) {
    public Identity {
        scopes = List.copyOf(scopes);
    }

    /** An identity that does not expire. */
    public static Identity of(String subject, String... scopes) {
        return new Identity(subject, List.of(scopes), Optional.empty());
    }

    /** The same identity, which expires at this time. */
    public Identity until(Instant end) {
        return new Identity(subject, scopes, Optional.of(end));
    }
}
