package dev.carabiner.internal.gateway;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Authenticator;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.limits.ClientKey;
import java.util.Optional;

/**
 * Who has sent a request.
 *
 * @param client where it comes from
 * @param caller who it is; empty if it sent no credential, or an invalid one
 * @param refusal why its credential is invalid
 * @param authenticator identifies further credentials of the same client
 */
public record Sender(
        ClientSide client,
        Optional<Caller> caller,
        Optional<OperationFailure> refusal,
        RequestAuthenticator authenticator) {
    /** The key under which the request is counted. */
    public ClientKey key() {
        return caller.flatMap(ClientKey::of).orElseGet(client::key);
    }

    /**
     * Returns the caller.
     *
     * @throws OperationFailure {@code unauthenticated}
     */
    public Caller requireCaller() {
        return callerIfAny().orElseThrow(() -> Authenticator.refused("none", "the header Authorization: Bearer TOKEN"));
    }

    /**
     * Returns the caller; empty if the client has sent no credential.
     *
     * @throws OperationFailure {@code unauthenticated} if it has sent an invalid one
     */
    public Optional<Caller> callerIfAny() {
        refusal.ifPresent(why -> {
            throw why;
        });
        return caller;
    }
}
