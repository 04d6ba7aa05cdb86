package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Serves the dashboard: a few small files, read once. They contain no secrets. The page fetches its
 * data over the WebSocket, like any client.
 *
 * <p>The page itself lists the files that belong to it, in its head. Besides these, only the
 * JavaScript client is served.
 */
final class Dashboard {
    private static final String PAGE = "index.html";
    private static final String CLIENT = "client.js";
    private static final Pattern PART = Pattern.compile("(?:href|src)=\"dashboard/([a-z]+\\.[a-z]+)\"");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");
    private final Map<String, Buffer> files = new HashMap<>();

    Dashboard() {
        Buffer page = read(PAGE);
        files.put(PAGE, page);
        files.put(CLIENT, read(CLIENT));
        PART.matcher(page.toString())
                .results()
                .map(part -> part.group(1))
                .forEach(name -> files.computeIfAbsent(name, Dashboard::read));
    }

    private static Buffer read(String name) {
        try (InputStream in = Dashboard.class.getResourceAsStream("dashboard/" + name)) {
            if (in == null) {
                throw new IllegalStateException("dashboard/" + name + " is missing from the jar");
            }
            return Buffer.buffer(in.readAllBytes());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void page(Exchange exchange) {
        respond(exchange, PAGE);
    }

    /** Responds with the JavaScript client, which the page uses, and others can. */
    void client(Exchange exchange) {
        respond(exchange, CLIENT);
    }

    void part(Exchange exchange, String name) {
        if (name.equals(PAGE) || !files.containsKey(name)) {
            throw new OperationFailure(
                    ErrorCode.NOT_FOUND,
                    "dashboard: " + BadRequests.printable(name) + " (expected: a file of the dashboard)");
        }
        respond(exchange, name);
    }

    private void respond(Exchange exchange, String name) {
        Buffer bytes = files.getOrDefault(name, Buffer.buffer());
        HttpServerResponse response = exchange.request().response();
        ResponseHeaders.putForPage(response); // Stops browsers from using an old page with a newer member.
        response.putHeader("Content-Type", typeOf(name)).putHeader("Content-Length", Integer.toString(bytes.length()));
        exchange.end(bytes);
    }

    private static String typeOf(String name) {
        return TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
    }
}
