package dev.carabiner.internal.access;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.settings.AuthOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;

/** Identifies callers by their credentials. May be used from any context. */
public sealed interface Authenticator permits OpenAuthenticator, TokenAuthenticator, JwtAuthenticator {
    /** Returns whether callers need no credential. */
    boolean isOpen();

    /**
     * Fetches what {@link #authenticate} lacks for this credential: a key that its issuer has just
     * added. The future is usually complete when it is returned; otherwise it completes on the
     * caller's context, within about 10 s. It never fails.
     */
    default Future<Void> prepare(String credential) {
        return Future.succeededFuture();
    }

    /**
     * Returns the caller that this credential identifies. Never blocks: everything it needs is
     * in memory.
     *
     * @param from the gateway and the remote address, for people
     * @throws OperationFailure {@code unauthenticated}; the message gives the reason but does not
     *     show the credential
     */
    Caller authenticate(String credential, String from);

    /**
     * Returns whether the credential that identified this caller is still valid. Gateways ask
     * repeatedly for callers that stay connected.
     */
    boolean isCurrent(Caller caller, Instant now);

    /**
     * Returns whether a credential that is not current any more would be accepted again, with
     * other rights.
     */
    default boolean isChanged(Caller caller, Instant now) {
        return false;
    }

    /**
     * Opens the authenticator for these settings on the current context; it ends with the
     * context's verticle. Fails if its file or address cannot be used. Afterwards it checks a file
     * for changes every 5 s, and an address every 5 minutes.
     */
    static Future<Authenticator> open(Vertx vertx, AuthOptions options) {
        return switch (options.mode()) {
            case NONE -> Future.succeededFuture(new OpenAuthenticator());
            case TOKENS -> TokenAuthenticator.open(vertx, options.tokens().orElseThrow());
            case JWT -> JwtAuthenticator.open(vertx, options.jwt().orElseThrow(), FetchedKeys.Times.USUAL);
        };
    }

    /** The failure for a credential that is not accepted. */
    public static OperationFailure refused(String what, String expected) {
        return new OperationFailure(ErrorCode.UNAUTHENTICATED, "credential: " + what + " (expected: " + expected + ")");
    }
}
