package dev.carabiner.internal.access;

import dev.carabiner.ErrorCode;
import dev.carabiner.Identity;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.settings.AuthOptions;
import java.time.Instant;
import java.util.Optional;

/**
 * A client that asks a member for an operation.
 *
 * @param subject the caller's identity; {@link Subject#ANYBODY} where authentication is off
 * @param scopes what the caller may do
 * @param expires when the credential expires; empty: never by itself
 * @param credential identifies the credential to its authenticator; never the credential itself
 * @param from the gateway and the remote address, for people
 */
public record Caller(String subject, Scopes scopes, Optional<Instant> expires, String credential, String from) {
    /** A caller without a credential, where authentication is off. */
    public static Caller anybody(String from) {
        return inside(Subject.ANYBODY, from);
    }

    /**
     * A user that an application has authenticated.
     *
     * @throws OperationFailure {@code unauthenticated} if no caller outside the cluster may have
     *     this subject, or if a scope is not one
     */
    public static Caller of(Identity identity, String from) {
        try {
            return new Caller(
                    Subject.requireOutside(identity.subject()),
                    new Scopes(identity.scopes().stream().map(Scope::parse).toList()),
                    identity.expires(),
                    "",
                    from);
        } catch (IllegalArgumentException unfit) {
            throw new OperationFailure(ErrorCode.UNAUTHENTICATED, String.valueOf(unfit.getMessage()));
        }
    }

    /**
     * A caller inside the cluster. It is trusted, because a process on the event bus can do
     * everything anyway. Its subject keeps its leases apart from those of outside callers.
     */
    public static Caller inside(AuthOptions auth, String subject, String from) {
        return inside(auth.isOpen() ? Subject.ANYBODY : subject, from);
    }

    private static Caller inside(String subject, String from) {
        return new Caller(subject, Scopes.EVERYTHING, Optional.empty(), "", from);
    }

    /** The principal under which this caller acts on leases. */
    public Principal principal() {
        return new Principal(subject, scopes.isAdmin());
    }

    /** Returns whether the credential has expired. */
    public boolean isExpiredAt(Instant now) {
        return expires.filter(end -> !now.isBefore(end)).isPresent();
    }

    /**
     * Returns whether this caller can replace the other on a live connection: it has the same
     * subject and at least the same scopes.
     */
    public boolean canContinueFor(Caller other) {
        return subject.equals(other.subject) && scopes.cover(other.scopes);
    }

    /** For people; leaves out the credential's identifier. */
    @Override
    public String toString() {
        return "Caller[subject=" + subject + ", scopes=" + scopes + ", from=" + from + "]";
    }
}
