package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketFrame;
import java.util.Optional;

/**
 * Assembles text messages from their fragments, up to a size limit. Owned by the event loop of
 * its socket.
 */
final class MessageAssembler {
    private final int maxBytes;
    private Buffer parts = Buffer.buffer();

    MessageAssembler(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The reason to close a socket, with its WebSocket close code. */
    static final class Unacceptable extends Exception {
        private static final long serialVersionUID = 1L;

        private final short closeCode;

        Unacceptable(int closeCode, String message) {
            super(message, null, false, false);
            this.closeCode = (short) closeCode;
        }

        short closeCode() {
            return closeCode;
        }
    }

    /** Returns the bytes of the message that is not whole yet. */
    int keptBytes() {
        return parts.length();
    }

    /**
     * Adds a fragment; returns the whole message with the last one. The decoder has already checked
     * the order of fragments.
     */
    Optional<String> add(WebSocketFrame fragment) throws Unacceptable {
        if (fragment.isBinary()) {
            throw new Unacceptable(1003, "text messages only");
        }
        Buffer part = fragment.binaryData();
        if (parts.length() + part.length() > maxBytes) {
            throw new Unacceptable(1009, "at most " + maxBytes + " bytes per message");
        }
        if (!fragment.isFinal()) {
            parts.appendBuffer(part);
            return Optional.empty();
        }
        Buffer whole = part;
        if (parts.length() > 0) {
            whole = parts.appendBuffer(part);
            parts = Buffer.buffer();
        }
        return Optional.of(
                JsonText.utf8(whole.getBytes()).orElseThrow(() -> new Unacceptable(1007, "text messages are UTF-8")));
    }
}
