package dev.carabiner.internal.gateway.server;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.ClientSide;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.GatewayObserver;
import dev.carabiner.internal.gateway.IpLiteral;
import dev.carabiner.internal.gateway.RawTarget;
import dev.carabiner.internal.gateway.RequestAuthenticator;
import dev.carabiner.internal.gateway.Sender;
import dev.carabiner.internal.gateway.TrustedProxies;
import dev.carabiner.internal.gateway.http.CrossOrigin;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.gateway.http.HeaderCheck;
import dev.carabiner.internal.gateway.http.HostOriginCheck;
import dev.carabiner.internal.gateway.http.ResponseHeaders;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ConnectionLimiter;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.protocol.BadRequests;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks every request before any route sees it: connection, headers, origin, the form of its
 * target, and the rate of its client.
 *
 * <p>The router must not look at a path before these checks. It would answer a target such as
 * {@code /%zz} in its own form, and log a stack trace each time.
 */
final class RequestFilter {
    /** In bytes. Ring keys in the target have no length limit of their own. */
    static final int REQUEST_LINE_LIMIT = 16 << 10;

    /**
     * Exempt from rate limits and authentication: orchestrators probe here, and restart members
     * that do not respond.
     */
    private static final String PROBES = "health";

    /**
     * The paths without a check of {@code Host} and {@code Origin}. Probes and scrapers use any
     * name or address of the member, and some send no {@code Host}. Skipping the check is safe:
     * these paths change nothing, and tell nothing that needs a scope.
     */
    private static final Pattern FOR_PROGRAMS = Pattern.compile("/(?:health/(?:live|ready)|metrics)(?:\\?.*)?");

    private static final String WHOLE_SERVER = "*";

    private final RequestIds ids = new RequestIds();
    private final int headerBytes;
    private final GatewaySecurity guard;
    private final CrossOrigin crossOrigin;
    private final HostOriginCheck origins;
    private final ClientRates rates;
    private final ResponseBudget budget;
    private final GatewayObserver observer;
    private final RequestAuthenticator authenticator;
    /** The connections of the member's own server; empty in the server of an application. */
    private final Optional<ConnectionLimiter> own;

    RequestFilter(
            GatewaySettings settings,
            ClientRates rates,
            ResponseBudget budget,
            GatewayObserver observer,
            RequestAuthenticator authenticator,
            Optional<ConnectionLimiter> own) {
        this.headerBytes = settings.headers();
        this.guard = authenticator.areOfApplication() ? settings.guard().withNamedOriginsOnly() : settings.guard();
        this.crossOrigin = new CrossOrigin(guard);
        this.origins = new HostOriginCheck(settings.host(), guard);
        this.rates = rates;
        this.budget = budget;
        this.observer = observer;
        this.authenticator = authenticator;
        this.own = own;
    }

    /** Adds the checks to a router. Call this before any route is added. */
    void mount(Router router) {
        router.route().handler(crossOrigin::put).handler(this::check);
        if (own.isPresent()) {
            // The router itself refuses some requests before any handler has seen them, such as
            // those without a Host. Without these handlers it would log a stack trace for each. In
            // an application, its own router does that.
            for (int status : new int[] {400, 404, 500}) {
                router.errorHandler(status, this::refuseUnseen);
            }
        }
    }

    /** Adds the response to paths that no route has taken. Call this after all routes are added. */
    void mountEnd(Router router) {
        router.route().handler(context -> exchange(context.request()).fail(unknown(context)));
    }

    private static OperationFailure unknown(RoutingContext context) {
        String uri = context.request().uri();
        String hint = uri.contains("/v1/locks/") ? "; in the name of a lock, write a slash as %2F" : "";
        return new OperationFailure(
                ErrorCode.NOT_FOUND, "path: " + BadRequests.printable(uri) + " (expected: a known path" + hint + ")");
    }

    private void check(RoutingContext context) {
        HttpServerRequest request = context.request();
        begin(context);
        Future<Void> prepared;
        Runnable admission;
        try {
            if (!isTaken(request)) {
                return;
            }
            // The server of an application has limits of its own, for HTTP/1 and for HTTP/2.
            if (HeaderCheck.size(request) > headerBytes) {
                throw headersTooLarge();
            }
            ClientSide client = guard.proxies().clientOf(request);
            HeaderCheck.check(request);
            String mount = mountPoint(context);
            String uri = RawTarget.inOriginForm(request.uri());
            if (!isForPrograms(request, mount, uri)) {
                origins.check(headers(request), client);
            }
            if (crossOrigin.answered(context)) {
                return;
            }
            String base = client.prefix() + mount;
            if (!mount.isEmpty() && uri.equals(mount)) {
                redirect(request, base + "/"); // Without the slash, the relative links of the page would be wrong.
                return;
            }
            RawTarget target = RawTarget.parse(below(mount, uri, context));
            boolean probe = target.segments().get(0).equals(PROBES);
            if (!probe && authenticator.isOpen() && !guard.insecure()) {
                requireLocal(request, client);
            }
            prepared = probe ? Future.succeededFuture() : authenticator.prepare(request);
            admission = () -> {
                Sender sender = probe
                        ? authenticator.anonymous(client)
                        : authenticator.senderOf(context, target, client, rates);
                RequestAuthenticator.refuseInQuery(target.query());
                AdmittedRequest.admit(context, target, client, sender, base, rates, budget);
            };
        } catch (RuntimeException refused) {
            exchange(request).fail(refused);
            return;
        }
        if (prepared.isComplete()) {
            admit(context, admission);
        } else {
            admitLater(context, admission, prepared);
        }
    }

    /** Holds the request and its body back while the key of its token is fetched. */
    private void admitLater(RoutingContext context, Runnable admission, Future<Void> prepared) {
        HttpServerRequest request = context.request();
        boolean pauses = !request.isEnded();
        if (pauses) {
            request.pause();
        }
        prepared.onComplete(ready -> {
            if (!request.response().closed()) {
                admit(context, admission);
            }
            if (pauses && !request.isEnded()) {
                request.resume();
            }
        });
    }

    private void admit(RoutingContext context, Runnable admission) {
        try {
            admission.run();
        } catch (RuntimeException refused) {
            exchange(context.request()).fail(refused);
            return;
        }
        context.next();
    }

    private void begin(RoutingContext context) {
        HttpServerRequest request = context.request();
        HttpConnection connection = request.connection();
        ResponseHeaders.put(request.response());
        Exchange.name(request, ids);
        context.addEndHandler(over -> {
            if (over.succeeded()) {
                own.ifPresent(limiter -> limiter.end(connection, System.nanoTime()));
                observer.responded(request.response().getStatusCode());
            }
        });
    }

    /** Returns whether the request may go on. If not, it needs no response. */
    private boolean isTaken(HttpServerRequest request) {
        if (own.isPresent() && !own.get().begin(request.connection())) {
            return false;
        }
        if (HeaderCheck.isLast(request)) {
            request.response().putHeader("Connection", "close");
            own.ifPresent(limiter -> limiter.last(request.connection()));
        }
        return true;
    }

    /**
     * Whether neither {@code Host} nor {@code Origin} matters. That is so for OPTIONS too, which
     * HAProxy sends as a probe without {@code Host}, unless a page has sent it.
     */
    private static boolean isForPrograms(HttpServerRequest request, String mount, String uri) {
        boolean asksOnly = request.method().equals(HttpMethod.OPTIONS)
                && !request.headers().contains("Origin");
        return asksOnly
                || (uri.startsWith(mount)
                        && FOR_PROGRAMS.matcher(uri.substring(mount.length())).matches());
    }

    /**
     * Returns the headers, with {@code Host} taken from an absolute target if there is one. An
     * HTTP/2 request without {@code Host} gets it from {@code :authority}.
     */
    private static MultiMap headers(HttpServerRequest request) {
        Optional<String> named = RawTarget.authority(request.uri());
        if (named.isPresent() && request.headers().getAll("Host").size() <= 1) {
            return MultiMap.caseInsensitiveMultiMap().addAll(request.headers()).set("Host", named.get());
        }
        if (request.version() != HttpVersion.HTTP_2 || request.headers().contains("Host")) {
            return request.headers();
        }
        // As the client sent it: the router of an application may trust X-Forwarded-Host.
        HostAndPort authority = request.authority(false);
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
        return authority == null ? headers : headers.set("Host", authority.toString());
    }

    /**
     * Refuses requests from other hosts while authentication is off. The member's own server does
     * not start beyond loopback in that mode, but an application's server may. A proxy on this host
     * can also forward such requests to a loopback address.
     */
    private static void requireLocal(HttpServerRequest request, ClientSide client) {
        SocketAddress reached = request.connection().localAddress();
        if (TrustedProxies.isForwardedFromElsewhere(request.headers())
                || client.address().filter(RequestFilter::isElsewhere).isPresent()
                || Optional.ofNullable(reached)
                        .map(SocketAddress::hostAddress) // A domain socket has none.
                        .filter(RequestFilter::isElsewhere)
                        .isPresent()) {
            throw new OperationFailure(
                    ErrorCode.FORBIDDEN,
                    "auth.mode: none (expected for clients on other hosts, also behind a proxy: tokens, jwt, a router"
                            + " with identities of the application, or the flag insecure)");
        }
    }

    private static boolean isElsewhere(String address) {
        return IpLiteral.parse(address).filter(ip -> !ip.isLoopbackAddress()).isPresent();
    }

    /** The path at which an application has mounted the router, without a slash at the end. */
    private static String mountPoint(RoutingContext context) {
        String mount = Objects.requireNonNullElse(context.mountPoint(), "");
        return mount.endsWith("/") ? mount.substring(0, mount.length() - 1) : mount;
    }

    private void redirect(HttpServerRequest request, String target) {
        request.response().putHeader("Location", target);
        exchange(request).end(308);
    }

    private Exchange exchange(HttpServerRequest request) {
        return new Exchange(request, Map.of(), budget);
    }

    /**
     * The target below the mount point, as the client sent it. The application's router matches the
     * mount point against the normalised path. This refuses a raw target that does not begin with
     * it.
     */
    private static String below(String mount, String uri, RoutingContext context) {
        if (!mount.isEmpty() && !uri.startsWith(mount + "/")) {
            throw unknown(context);
        }
        return uri.substring(mount.length());
    }

    private void refuseUnseen(RoutingContext context) {
        HttpServerRequest request = context.request();
        Exchange exchange = exchange(request);
        if (AdmittedRequest.isAdmitted(context)) {
            exchange.fail(new IllegalStateException("the router failed", context.failure()));
            return;
        }
        begin(context);
        try {
            if (!isTaken(request)) {
                return;
            }
            if (request.method().equals(HttpMethod.OPTIONS) && request.uri().equals(WHOLE_SERVER)) {
                exchange.allow(CrossOrigin.METHODS);
                return;
            }
            origins.check(headers(request), guard.proxies().clientOf(request));
            var _ = RawTarget.parse(RawTarget.inOriginForm(request.uri()));
            exchange.fail(Objects.requireNonNullElseGet(
                    context.failure(), () -> BadRequests.because("request", "not understood", "HTTP/1.1")));
        } catch (RuntimeException refused) {
            exchange.fail(refused);
        }
    }

    /** Responds to a request that the decoder could not read. */
    void refuseUnreadable(HttpServerRequest request) {
        Exchange.name(request, ids);
        request.response()
                .endHandler(answered -> observer.responded(request.response().getStatusCode()));
        Throwable cause = request.decoderResult().cause();
        ResponseHeaders.put(request.response());
        // The server closes the connection after this response, because it cannot know where the next
        // request would begin.
        Exchange exchange = exchange(request);
        if (cause instanceof TooLongHttpHeaderException) {
            exchange.fail(headersTooLarge());
        } else if (cause instanceof TooLongHttpLineException) {
            exchange.fail(new OperationFailure(
                    ErrorCode.TOO_LARGE, "target: too many bytes (expected: at most " + REQUEST_LINE_LIMIT + ")"));
        } else {
            exchange.fail(BadRequests.because("request", "not HTTP", "HTTP/1.1"));
        }
    }

    private OperationFailure headersTooLarge() {
        return new OperationFailure(
                ErrorCode.TOO_LARGE,
                "headers: too many bytes (expected: at most " + headerBytes + ", the setting limits.headers)");
    }
}
