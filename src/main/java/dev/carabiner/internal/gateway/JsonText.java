package dev.carabiner.internal.gateway;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes bytes from a peer as text and JSON, strictly. */
public final class JsonText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private JsonText() {}

    /** Decodes the bytes as text; empty if they are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        // This is much faster than a decoder, but turns what is not valid into U+FFFD.
        String lenient = new String(bytes, StandardCharsets.UTF_8);
        if (lenient.indexOf('\uFFFD') < 0) {
            return Optional.of(lenient);
        }
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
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
    public static JsonObject body(Buffer body) {
        byte[] bytes = body.getBytes();
        if (isWide(bytes)) {
            throw BadRequests.because(
                    "body", "UTF-16 or UTF-32", "UTF-8; in PowerShell, write the file with -Encoding utf8");
        }
        String text = utf8(bytes).orElseThrow(() -> notUtf8(bytes));
        text = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        return text.isBlank() || text.strip().equals("null") ? new JsonObject() : object("body", text);
    }

    /** Whether the bytes begin with the mark of a wide encoding, or with half of a wide character. */
    private static boolean isWide(byte[] bytes) {
        if (bytes.length < 2) {
            return false;
        }
        int first = Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
        return first == 0xFFFE || first == 0xFEFF || bytes[0] == 0 || bytes[1] == 0;
    }

    private static OperationFailure notUtf8(byte[] bytes) {
        ByteBuffer unread = ByteBuffer.wrap(bytes);
        var _ = StandardCharsets.UTF_8.newDecoder().decode(unread, CharBuffer.allocate(bytes.length), true);
        return BadRequests.because("body", "not UTF-8 at byte " + (unread.position() + 1), "a JSON object in UTF-8");
    }

    /**
     * Parses the text as a JSON object.
     *
     * @param field what error messages call the text
     * @throws OperationFailure {@code bad_request} if it contains anything else
     */
    public static JsonObject object(String field, String text) {
        Object value;
        try {
            value = StrictJson.read(text).orElse(null);
        } catch (StrictJson.Malformed malformed) {
            throw BadRequests.about(field, field + ": " + malformed.getMessage());
        }
        if (value instanceof JsonObject object) {
            return object;
        }
        throw BadRequests.of(field, value, "a JSON object");
    }
}
