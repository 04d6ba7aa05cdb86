package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Chooses the credential for each handshake, and decides when the client gives up because members refuse
 * it. Owned by the context of the link.
 */
final class Authentication {
    private static final System.Logger LOG = System.getLogger(Authentication.class.getName());

    private final Credentials credentials;
    private final boolean keepsTrying;
    private final CredentialRefusals refusals = new CredentialRefusals();

    private ClientOptions current;

    /** Whether the caller of {@code connect} still waits, and so should learn of a mistake at once. */
    private boolean awaited;

    /** @param embedded whether other code of Carabiner runs this client, which then never gives up */
    Authentication(ClientOptions options, Credentials credentials, boolean embedded) {
        this.credentials = credentials;
        this.keepsTrying = embedded || credentials.areNeverGivenUp();
        this.current = options;
        this.awaited = !options.connecting().isZero();
    }

    /**
     * Fetches the credential for the next handshake.
     *
     * @return the failure with which the client gives up, if the caller of {@code connect} has supplied none
     * @throws RuntimeException if there is none later on. Its source may be down too
     */
    Optional<OperationFailure> refresh() {
        try {
            ClientOptions next = credentials.current();
            if (!next.credential().equals(current.credential())) {
                refusals.forget();
            }
            current = next;
            return Optional.empty();
        } catch (RuntimeException none) {
            if (!awaited) {
                throw none;
            }
            return Optional.of(new OperationFailure(
                    ErrorCode.UNAUTHENTICATED, "credential: missing or unusable (expected: visible ASCII characters)"));
        }
    }

    /** The options with the credential of the latest handshake, or the one that has replaced it on its socket. */
    ClientOptions options() {
        return current;
    }

    /** Returns what has replaced this credential, if the client watches its supplier. */
    Optional<String> replacementOf(Optional<String> credential) {
        return credentials.areWatched() ? otherThan(credential) : Optional.empty();
    }

    /** Returns the supplier's credential, if it has a usable one that differs from this one. */
    private Optional<String> otherThan(Optional<String> credential) {
        try {
            Optional<String> supplied = credentials.current().credential();
            return supplied.equals(credential) ? Optional.empty() : supplied;
        } catch (RuntimeException none) {
            return Optional.empty(); // The next handshake reports it.
        }
    }

    /** Records that a member has accepted this credential on an open socket. */
    void onRenewed(String credential) {
        current = current.withCredential(credential);
    }

    /** Whether members refuse a credential that the supplier has replaced since. */
    boolean hasReplacement() {
        return refusals.areOngoing() && replacementOf(current.credential()).isPresent();
    }

    boolean hasCredential() {
        return credentials.exist();
    }

    /** See {@link CredentialRefusals#areOngoing}. */
    boolean isRefused() {
        return refusals.areOngoing();
    }

    void onUp() {
        awaited = false;
        if (credentials.exist()) {
            refusals.forget(); // Without a credential, the handshake proves nothing.
        }
    }

    void onWelcome() {
        refusals.forget();
    }

    /**
     * Records that a member has refused the credential, and returns whether to give up.
     *
     * @param round how many tries it takes to try each address once
     */
    boolean givesUpAfter(OperationFailure refusal, int round, long nowNanos) {
        if (refusal.code() == ErrorCode.UNAUTHENTICATED
                && otherThan(current.credential()).isPresent()) {
            return false;
        }
        if (awaited) {
            return true;
        }
        if (!refusals.areOngoing()) {
            LOG.log(
                    Level.WARNING,
                    "{0}; the client keeps trying{1}",
                    refusal.getMessage(),
                    keepsTrying ? "" : " for a minute");
        }
        return refusals.givesUpAfter(true, round, nowNanos) && !keepsTrying;
    }

    /** Records that a socket has ended for another reason than the credential. */
    void onOtherFailure(int round, long nowNanos) {
        var _ = refusals.givesUpAfter(false, round, nowNanos); // Only a refusal ends the client.
    }
}
