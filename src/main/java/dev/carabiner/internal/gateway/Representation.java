package dev.carabiner.internal.gateway;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * A response that the client may cache, and fetch again only if it has changed.
 *
 * @param tag the {@code ETag}, quotes included. It identifies exactly these bytes, and is the same
 *     at every member that responds with the same bytes.
 * @param caching the value of {@code Cache-Control}
 */
public record Representation(Buffer bytes, String type, String tag, String caching) {
    /**
     * Clients revalidate on each use: the content can change at any time, and the tag makes
     * asking cheap.
     */
    static final String REVALIDATED = "no-cache";

    private static final int TAG_BYTES = 16;

    public static Representation of(Buffer bytes, String type, String caching) {
        // A hash of the content, not a version number: not all that a client may cache has one.
        byte[] tag = Arrays.copyOf(sha256(bytes.getBytes()), TAG_BYTES);
        return new Representation(
                bytes, type, '"' + Base64.getUrlEncoder().withoutPadding().encodeToString(tag) + '"', caching);
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every Java platform has it", impossible);
        }
    }

    /** Returns whether the client already has this content, according to the request. */
    boolean isKnownTo(HttpServerRequest request) {
        return request.headers().getAll("If-None-Match").stream()
                .flatMap(header -> Stream.of(header.split(",", -1)))
                .map(String::trim)
                .map(known -> known.startsWith("W/") ? known.substring(2) : known)
                .anyMatch(known -> known.equals(tag) || known.equals("*"));
    }
}
