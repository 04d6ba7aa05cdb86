package dev.carabiner.internal.gateway.ws;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketFrame;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * Splits a long text message into WebSocket fragments. Vert.x would do that too, but reports only
 * the write of the last one, and retains all of them until then.
 */
final class TextPieces {
    private TextPieces() {}

    /**
     * Passes on each fragment with its size in bytes.
     *
     * @param limit the most bytes in a fragment; fewer than the message has
     */
    static void split(String message, int limit, ObjIntConsumer<WebSocketFrame> fragments) {
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        // Vert.x takes the first fragment as a string, so that one must end between characters.
        int first = limit;
        while ((bytes[first] & 0xC0) == 0x80) {
            first--;
        }
        fragments.accept(WebSocketFrame.textFrame(new String(bytes, 0, first, StandardCharsets.UTF_8), false), first);
        for (int start = first; start < bytes.length; start += limit) {
            int end = Math.min(start + limit, bytes.length);
            Buffer piece = Buffer.buffer(Arrays.copyOfRange(bytes, start, end));
            fragments.accept(WebSocketFrame.continuationFrame(piece, end == bytes.length), end - start);
        }
    }
}
