package dev.carabiner.internal.gateway;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes bytes from a peer as text and JSON, strictly. */
public final class JsonText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private JsonText() {}

    /** Decodes the bytes as text; empty if they are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Parses the body of a request. It may begin with a byte-order mark, as files from Windows do. A
     * body that is blank or {@code null} has no arguments.
     *
     * @throws OperationFailure {@code bad_request} if it contains anything but an object
     */
    public static JsonObject body(Buffer body, StrictJson json) {
        String text = utf8(body.getBytes())
                .orElseThrow(() -> BadRequests.because(
                        "body", "not UTF-8", "JSON in UTF-8; in PowerShell, write the file with -Encoding utf8"));
        text = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        return text.isBlank() || text.strip().equals("null") ? new JsonObject() : object("body", text, json);
    }

    /**
     * Parses the text as a JSON object.
     *
     * @param field what error messages call the text
     * @throws OperationFailure {@code bad_request} if it contains anything else
     */
    public static JsonObject object(String field, String text) {
        return object(field, text, StrictJson.ANY);
    }

    private static JsonObject object(String field, String text, StrictJson json) {
        Object value;
        try {
            value = json.read(text).orElse(null);
        } catch (StrictJson.Malformed malformed) {
            throw BadRequests.about(field, field + ": " + malformed.getMessage());
        }
        if (value instanceof JsonObject object) {
            return object;
        }
        throw BadRequests.of(field, value, "a JSON object");
    }
}
