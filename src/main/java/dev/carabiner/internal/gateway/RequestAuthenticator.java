package dev.carabiner.internal.gateway;

import dev.carabiner.Identity;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Authenticator;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the sender of a request. A credential belongs in the header {@code Authorization} or
 * in a frame, and nowhere else: every proxy on the way logs request targets.
 */
public final class RequestAuthenticator {
    private static final Pattern BEARER = Pattern.compile("(?i:bearer) +([\\x21-\\x7e]+) *");
    /**
     * {@code lock.break} takes fencing tokens in {@code token}, to select leases. No credential
     * looks like them.
     */
    private static final Pattern FENCING_TOKENS = Pattern.compile("[0-9]{1,16}(,[0-9]{1,16})*");

    private static final List<String> NAMES_OF_CREDENTIALS =
            List.of("access_token", "token", "credential", "authorization", "api_key", "apikey", "jwt");

    private final Authenticator authenticator;
    private final Optional<Function<RoutingContext, Optional<Identity>>> application;

    /** Identifies callers by the credentials that they send. */
    public RequestAuthenticator(Authenticator authenticator) {
        this.authenticator = authenticator;
        this.application = Optional.empty();
    }

    /**
     * Leaves it to an application to identify callers, whatever credentials they send.
     *
     * @param identities returns the identity of the user behind a request; empty: it has none
     */
    public RequestAuthenticator(Authenticator authenticator, Function<RoutingContext, Optional<Identity>> identities) {
        this.authenticator = authenticator;
        this.application = Optional.of(identities);
    }

    /**
     * Refuses a query that contains a credential, even where authentication is off. The message
     * does not show the credential.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static void refuseInQuery(Map<String, String> query) {
        for (String name : NAMES_OF_CREDENTIALS) {
            String value = query.get(name);
            if (value != null && !FENCING_TOKENS.matcher(value).matches()) {
                throw BadRequests.because(
                        name,
                        "a credential in the query string",
                        "the header Authorization: Bearer TOKEN; treat this credential as leaked");
            }
        }
    }

    /** The sender of a request that anybody may make. */
    public Sender anonymous(ClientSide client) {
        return new Sender(client, Optional.empty(), Optional.empty(), this);
    }

    /** Prepares for the credential of a request, as {@link Authenticator#prepare} says. */
    public Future<Void> prepare(HttpServerRequest request) {
        String header = request.getHeader("Authorization");
        if (header == null) {
            return Future.succeededFuture();
        }
        Matcher bearer = BEARER.matcher(header);
        return bearer.matches() ? prepare(bearer.group(1)) : Future.succeededFuture();
    }

    /** Prepares for a credential, as {@link Authenticator#prepare} says. */
    public Future<Void> prepare(String credential) {
        return ignoresCredentials() ? Future.succeededFuture() : authenticator.prepare(credential);
    }

    /**
     * Returns the header {@code WWW-Authenticate} for a request that is refused as unauthenticated.
     * One that has sent no bearer token gets no error code (RFC 6750, section 3.1).
     */
    static String challenge(HttpServerRequest request) {
        String header = request.getHeader("Authorization");
        return header != null && BEARER.matcher(header).matches() ? "Bearer error=\"invalid_token\"" : "Bearer";
    }

    /**
     * Finds out who has sent a request, and counts it against the rate. It skips the
     * {@link RenewalsAndReleases} of a known caller, which their routes count.
     *
     * @throws OperationFailure {@code too_many}
     */
    public Sender senderOf(RoutingContext context, RawTarget target, ClientSide client, ClientRates rates) {
        long now = System.nanoTime();
        if (!ignoresCredentials() && context.request().headers().contains("Authorization")) {
            rates.requireRoom(client.key(), now);
        }
        Sender sender = identified(context, client);
        boolean known = sender.caller().isPresent();
        if (known && opensSocket(target.segments())) {
            rates.takeLogin(sender.key(), now);
        } else if (!known
                || !RenewalsAndReleases.isRoute(context.request().method().name(), target.segments())) {
            rates.take(sender.key(), now);
        }
        return sender;
    }

    private static boolean opensSocket(List<String> path) {
        return path.equals(List.of("v1", "ws")) || path.get(0).equals("eventbus");
    }

    private Sender identified(RoutingContext context, ClientSide client) {
        try {
            return new Sender(client, caller(context, client), Optional.empty(), this);
        } catch (OperationFailure refused) {
            // Not thrown yet: the dashboard and the probes are open to all.
            return new Sender(client, Optional.empty(), Optional.of(refused), this);
        }
    }

    private Optional<Caller> caller(RoutingContext context, ClientSide client) {
        boolean socket = context.request().headers().contains("Upgrade");
        String from = (socket ? "ws " : "http ") + client.shown();
        if (application.isPresent()) {
            return Optional.of(application
                    .get()
                    .apply(context)
                    .map(identity -> Caller.of(identity, from))
                    .filter(caller -> !caller.isExpiredAt(Instant.now()))
                    .orElseThrow(() -> Authenticator.refused("none", "a user that the application knows")));
        }
        if (authenticator.isOpen()) {
            return Optional.of(Caller.anybody(from));
        }
        return credential(context.request()).map(credential -> authenticator.authenticate(credential, from));
    }

    private static Optional<String> credential(HttpServerRequest request) {
        List<String> headers = request.headers().getAll("Authorization");
        if (headers.isEmpty()) {
            return Optional.empty();
        }
        Matcher bearer = BEARER.matcher(headers.get(0));
        if (headers.size() > 1 || !bearer.matches()) {
            throw Authenticator.refused("a malformed Authorization header", "a single header with Bearer TOKEN");
        }
        return Optional.of(bearer.group(1));
    }

    /** Returns whether credentials that a client sends do not matter. */
    public boolean ignoresCredentials() {
        return application.isPresent() || authenticator.isOpen();
    }

    /** Returns whether an application identifies the callers. */
    public boolean areOfApplication() {
        return application.isPresent();
    }

    /** Returns whether everybody may do everything. */
    public boolean isOpen() {
        return application.isEmpty() && authenticator.isOpen();
    }

    /**
     * Returns the caller that this credential identifies.
     *
     * @throws OperationFailure {@code unauthenticated}
     */
    public Caller authenticate(String credential, String from) {
        return authenticator.authenticate(credential, from);
    }

    /** Returns whether the credential of a connected caller is still valid. */
    public boolean isCurrent(Caller caller) {
        Instant now = Instant.now();
        return ignoresCredentials() ? !caller.isExpiredAt(now) : authenticator.isCurrent(caller, now);
    }

    /**
     * Returns whether a connected caller could come back with the same credential, and
     * other rights.
     */
    public boolean isChanged(Caller caller) {
        return !ignoresCredentials() && authenticator.isChanged(caller, Instant.now());
    }
}
