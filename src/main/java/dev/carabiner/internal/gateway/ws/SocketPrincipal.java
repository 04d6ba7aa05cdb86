package dev.carabiner.internal.gateway.ws;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Authenticator;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.access.Scope;
import dev.carabiner.internal.gateway.ClientSide;
import dev.carabiner.internal.gateway.RequestAuthenticator;
import dev.carabiner.internal.gateway.Sender;
import dev.carabiner.internal.gateway.limits.ClientKey;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.operations.Session.Close;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The caller of one socket, and its session, which opens once the caller is known. A new credential
 * can replace an old one, so a socket can outlive its first access token. But the new credential
 * must have the same subject, because the socket's leases and waits belong to that subject, and at
 * least the same scopes, because the socket may be watching.
 */
final class SocketPrincipal {
    private final Operations operations;
    private final RequestAuthenticator authenticator;
    private final ClientSide client;
    private final long sinceNanos = System.nanoTime();

    // Owned by the event loop of the socket.
    private Optional<Caller> caller;
    private ClientKey key;
    private Optional<Session> session = Optional.empty();
    private BiConsumer<String, JsonObject> events = (event, data) -> {};

    /**
     * @param handshake the sender of the handshake. If the handshake has not authenticated a
     *     caller, the first frame must do so
     * @throws OperationFailure {@code unauthenticated} for an invalid credential
     */
    SocketPrincipal(Operations operations, Sender handshake) {
        this.operations = operations;
        this.authenticator = handshake.authenticator();
        this.client = handshake.client();
        this.caller = handshake.callerIfAny();
        this.key = handshake.key();
    }

    /** The key under which the next request of this socket is counted. */
    ClientKey key() {
        return key;
    }

    /** Sets the listener for events, and opens the session if the caller is known. */
    void start(BiConsumer<String, JsonObject> listener) {
        events = listener;
        caller.ifPresent(this::open);
    }

    private void open(Caller known) {
        session = Optional.of(operations.open(known, events));
    }

    boolean isAuthenticated() {
        return session.isPresent();
    }

    /**
     * The session for the socket's requests.
     *
     * @throws OperationFailure {@code unauthenticated} if the client has not authenticated yet, or
     *     its credential is no longer valid
     */
    Session session() {
        if (caller.isEmpty() || session.isEmpty()) {
            throw Authenticator.refused("none yet", "a first frame {\"op\": \"auth\", \"args\": {\"token\": TOKEN}}");
        }
        if (!authenticator.isCurrent(caller.get())) {
            throw Authenticator.refused("no longer valid", "another auth frame before the credential expires");
        }
        return session.get();
    }

    /** Returns the data of the event {@code welcome}; empty until the client has authenticated. */
    Optional<Future<JsonObject>> welcome() {
        return session.map(Session::welcome);
    }

    boolean isOutdated() {
        return session.isPresent() && session.get().isOutdated();
    }

    /** Completes when a frame {@code auth} can be handled; usually at once. Never fails. */
    Future<Void> prepare(JsonObject args) {
        return args.getValue("token") instanceof String credential
                ? authenticator.prepare(credential)
                : Future.succeededFuture();
    }

    /**
     * Handles a frame {@code auth}.
     *
     * @return the caller's subject, scopes and expiry
     * @throws OperationFailure {@code unauthenticated}, {@code forbidden} or {@code bad_request};
     *     nothing has changed then
     */
    JsonObject authenticate(JsonObject args) {
        for (String field : args.fieldNames()) {
            if (!field.equals("token")) {
                throw BadRequests.unknown(field, "field", "token");
            }
        }
        if (authenticator.ignoresCredentials()) {
            // A client that is configured with credentials must work here too.
            return new JsonObject();
        }
        if (!(args.getValue("token") instanceof String credential)) {
            throw BadRequests.because("token", "not a string", "the credential");
        }
        return switchTo(authenticator.authenticate(credential, "ws " + client.shown()));
    }

    private JsonObject switchTo(Caller next) {
        if (caller.isPresent() && !next.canContinueFor(caller.get())) {
            throw new OperationFailure(
                    ErrorCode.FORBIDDEN,
                    "token: for another subject, or with fewer scopes (expected: the same subject and at"
                            + " least the same scopes, or a new socket)");
        }
        caller = Optional.of(next);
        key = new Sender(client, caller, Optional.empty(), authenticator).key();
        if (session.isPresent()) {
            session.get().actAs(next);
        } else {
            open(next);
        }
        JsonObject known = new JsonObject()
                .put("subject", next.subject())
                .put(
                        "scopes",
                        new JsonArray(next.scopes().all().stream()
                                .map(Scope::toString)
                                .toList()));
        next.expires().ifPresent(end -> known.put("expires", end.toString()));
        return known;
    }

    /**
     * Returns the reason to close the socket, as text for the close frame: the client did not
     * authenticate in time, or its credential is no longer valid.
     */
    Optional<String> reasonToClose(Duration timeout, long nowNanos) {
        if (caller.isEmpty()) {
            return nowNanos - sinceNanos > timeout.toNanos()
                    ? Optional.of("no credential within " + timeout.toMillis() + " ms")
                    : Optional.empty();
        }
        return authenticator.isCurrent(caller.get())
                ? Optional.empty()
                : Optional.of("the credential has expired, or was revoked or changed");
    }

    /** Whether the credential still serves for a new socket, because only its rights changed. */
    boolean canReconnect() {
        return caller.filter(authenticator::isChanged).isPresent();
    }

    /** Retires the session because this member is leaving. */
    Future<Void> retire() {
        return session.map(Session::retire).orElseGet(Future::succeededFuture);
    }

    /** Closes the session because the connection has ended. */
    void closeSession(Close cause) {
        session.ifPresent(open -> open.close(cause));
    }
}
