package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.gateway.Representation;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The OpenAPI document with this gateway in {@code servers}, so that generated clients find it. A
 * copy is large, and any client may ask for one, so they are kept. Thread-safe.
 */
final class ServedDocument {
    /** Bounds the cache, since clients choose the origin. Further origins get a relative URL. */
    static final int COPY_LIMIT = 16;

    private final Representation written;
    private final Representation atRoot;
    private final Map<String, Representation> copies = new ConcurrentHashMap<>();

    ServedDocument(Representation written) {
        this.written = written;
        this.atRoot = naming("/");
    }

    /**
     * Returns the document for one client.
     *
     * @param origin by which it has reached the gateway
     * @param base the path of the gateway, without a slash at the end
     */
    Representation at(Optional<String> origin, String base) {
        // The URL goes into YAML. A base needs no quoting, and an origin contains no quote.
        String url = base.isEmpty() ? origin.map(plain -> "'" + plain + "'").orElse("/") : base;
        Representation copy = copies.size() < COPY_LIMIT ? copies.computeIfAbsent(url, this::naming) : copies.get(url);
        if (copy != null) {
            return copy;
        }
        return base.isEmpty() ? atRoot : naming(base);
    }

    private Representation naming(String url) {
        String text = written.bytes().toString().replace(servers("'http://localhost:8080'"), servers(url));
        return Representation.of(Buffer.buffer(text), written.type(), written.caching());
    }

    private static String servers(String url) {
        return "\nservers: [{url: " + url + "}]\n";
    }
}
