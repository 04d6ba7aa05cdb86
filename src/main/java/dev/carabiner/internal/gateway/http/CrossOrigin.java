package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.gateway.Exchange;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Sets the CORS headers that let pages of configured other origins read responses. */
public final class CrossOrigin {
    private static final String ALL = "*";
    /** The methods that some path supports. */
    public static final String METHODS = "GET, HEAD, POST, DELETE, OPTIONS";

    private static final String REQUEST_HEADERS = "Authorization, Content-Type, If-None-Match, X-Request-Id";
    private static final String RESPONSE_HEADERS = "ETag, Retry-After, X-Request-Id";
    /** How long browsers may cache a preflight: ten minutes, in seconds. */
    private static final String REMEMBERED = "600";

    private final Set<String> named;
    private final boolean all;

    /** @param origins in lower case, as browsers write them, or {@code *} */
    public CrossOrigin(List<String> origins) {
        this.named = Set.copyOf(origins);
        this.all = named.contains(ALL);
    }

    boolean allows(String origin) {
        return all || named.contains(origin.toLowerCase(Locale.ROOT));
    }

    /** Adds the CORS headers, if the request has an origin that is allowed. */
    public void put(HttpServerRequest request) {
        if (named.isEmpty()) {
            return;
        }
        MultiMap headers = request.response().headers();
        if (!all) {
            // Needed without Origin too: a cache must not give that response to a page.
            headers.add("Vary", "Origin");
        }
        String origin = request.getHeader("Origin");
        if (origin == null || !allows(origin)) {
            return;
        }
        headers.set("Access-Control-Expose-Headers", RESPONSE_HEADERS);
        if (named.contains(origin.toLowerCase(Locale.ROOT))) {
            headers.set("Access-Control-Allow-Origin", origin);
            headers.set("Access-Control-Allow-Credentials", "true");
        } else {
            headers.set("Access-Control-Allow-Origin", ALL);
        }
    }

    /**
     * Responds to the request if it is a preflight from an allowed origin, and returns whether it was.
     * Call {@link #put} first.
     */
    public boolean answered(Exchange exchange) {
        HttpServerRequest request = exchange.request();
        boolean asks = request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains("Origin")
                && request.headers().contains("Access-Control-Request-Method");
        if (!asks || !request.response().headers().contains("Access-Control-Allow-Origin")) {
            return false;
        }
        request.response()
                .putHeader("Access-Control-Allow-Methods", METHODS)
                .putHeader("Access-Control-Allow-Headers", REQUEST_HEADERS)
                .putHeader("Access-Control-Max-Age", REMEMBERED);
        exchange.end(204);
        return true;
    }
}
