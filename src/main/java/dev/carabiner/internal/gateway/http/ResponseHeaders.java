package dev.carabiner.internal.gateway.http;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Sets the date and the security headers of every response. They are set before any other work on the request, so
 * that no route can forget them; a route may override them.
 *
 * <p>There is no {@code Strict-Transport-Security}. It applies to a host name with all its ports,
 * so it would cut off any other service there that uses clear text. The gateway itself has no
 * clear-text port to which a browser could be lured. The owner of a whole host name can add the
 * header at the proxy.
 */
public final class ResponseHeaders {
    /** Documents are data: a browser must not run them, frame them, or load anything for them. */
    private static final String DATA_POLICY = "default-src 'none'; frame-ancestors 'none'";
    /** The member's own pages: scripts, styles and images from this member, nothing inline. */
    private static final String PAGE_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** Unlike {@link DateTimeFormatter#RFC_1123_DATE_TIME}, HTTP has two digits for every day. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private static volatile Second last = new Second(0, "");

    private record Second(long number, String text) {}

    private ResponseHeaders() {}

    private static String date() {
        Instant now = Instant.now();
        Second second = last;
        if (second.number() != now.getEpochSecond()) {
            second = new Second(now.getEpochSecond(), DATE.format(now));
            last = second;
        }
        return second.text();
    }

    public static void put(HttpServerResponse response) {
        MultiMap headers = response.headers();
        headers.set("Cache-Control", "no-store")
                .set("Content-Security-Policy", DATA_POLICY)
                .set("Cross-Origin-Resource-Policy", "same-origin")
                .set("Date", date())
                .set("Referrer-Policy", "no-referrer")
                .set("X-Content-Type-Options", "nosniff")
                .set("X-Frame-Options", "DENY");
    }

    /**
     * Sets the headers for the dashboard and its parts: they may run what this member serves, and a
     * browser may cache them if it revalidates.
     */
    static void putForPage(HttpServerResponse response) {
        put(response);
        response.headers()
                .set("Cache-Control", "no-cache")
                .set("Content-Security-Policy", PAGE_POLICY)
                .set("Cross-Origin-Opener-Policy", "same-origin");
    }
}
