package dev.carabiner.internal.gateway.http;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.CorsHandler;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Calls a {@link CorsHandler} for the configured origins, and only for them: it would refuse the
 * gateway's own pages. {@link HostOriginCheck} refuses foreign ones.
 */
public final class CrossOrigin {
    /** The methods that some path supports. */
    public static final String METHODS = "GET, HEAD, POST, DELETE, OPTIONS";

    private final GatewaySecurity guard;
    private final CorsHandler named = handler().allowCredentials(true);
    private final CorsHandler others = handler();

    public CrossOrigin(GatewaySecurity guard) {
        this.guard = guard;
    }

    /** Adds the CORS headers, and calls the next handler. A preflight is left to {@link #answered}. */
    public void put(RoutingContext context) {
        Optional<CorsHandler> handler = handlerFor(context.request());
        if (handler.isEmpty() && !guard.origins().isEmpty()) {
            // Needed without Origin too: a cache must not give that response to a page.
            context.response().headers().add(HttpHeaders.VARY, HttpHeaders.ORIGIN);
        }
        handler.filter(_ -> !isPreflight(context.request()))
                .ifPresentOrElse(cors -> cors.handle(context), context::next);
    }

    /** Responds to the request if it is a preflight from an allowed origin, and returns whether it was. */
    public boolean answered(RoutingContext context) {
        Optional<CorsHandler> handler = handlerFor(context.request()).filter(_ -> isPreflight(context.request()));
        handler.ifPresent(cors -> cors.handle(context));
        return handler.isPresent();
    }

    private Optional<CorsHandler> handlerFor(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(HttpHeaders.ORIGIN))
                .filter(guard::allowsOrigin)
                .map(origin -> guard.namesOrigin(origin) ? named : others);
    }

    private static boolean isPreflight(HttpServerRequest request) {
        return request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
    }

    private static CorsHandler handler() {
        // Without a pattern, it refuses origins that browsers send: http://my_app, capacitor://localhost.
        CorsHandler handler = CorsHandler.create().addOriginWithRegex("(?s).*").maxAgeSeconds(600);
        Stream.of(METHODS.split(", ")).map(HttpMethod::valueOf).forEach(handler::allowedMethod);
        return handler.allowedHeaders(Set.of("Authorization", "Content-Type", "If-None-Match", "X-Request-Id"))
                .exposedHeaders(Set.of("ETag", "Retry-After", "X-Request-Id"));
    }
}
