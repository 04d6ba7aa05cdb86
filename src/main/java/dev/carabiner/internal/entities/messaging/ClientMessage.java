package dev.carabiner.internal.entities.messaging;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client's message for an entity, on its way from the gateway to the host. It travels as JSON
 * text, and so does the reply.
 *
 * @param caller the subject that the gateway authenticated
 */
record ClientMessage(String caller, @Nullable Object json) {
    private static final int SIZE_LIMIT = 1 << 20;
    private static final int DEPTH_LIMIT = 64;

    /** @throws OperationFailure if the message is too deep, too large, or no JSON */
    Buffer encode() {
        requireDepth(json, DEPTH_LIMIT);
        Buffer text;
        try {
            text = OwnJson.bytes(new JsonObject().put("caller", caller).put("message", json));
        } catch (RuntimeException noJson) { // The event bus brings any object.
            throw BadRequests.because("message", "not JSON", "a JSON value");
        }
        if (text.length() > SIZE_LIMIT) {
            throw new OperationFailure(
                    ErrorCode.TOO_LARGE, "message: " + text.length() + " bytes (expected: at most " + SIZE_LIMIT + ")");
        }
        return text;
    }

    static ClientMessage decode(@Nullable Object body) {
        JsonObject fields = OwnJson.object((Buffer) Objects.requireNonNull(body));
        return new ClientMessage(Objects.requireNonNull(fields.getString("caller")), fields.getValue("message"));
    }

    /** Returns the result of {@code entity.request}, as text. */
    static Object encodeReply(@Nullable Object json) {
        Buffer text = OwnJson.bytes(new JsonObject().put("reply", json));
        if (text.length() > SIZE_LIMIT) {
            throw new IllegalArgumentException(
                    "reply: " + text.length() + " bytes (expected: at most " + SIZE_LIMIT + " for a client)");
        }
        return text;
    }

    private static void requireDepth(@Nullable Object json, int left) {
        if (left == 0 && (json instanceof JsonObject || json instanceof JsonArray)) {
            throw BadRequests.because("message", "nested too deeply", "at most " + DEPTH_LIMIT + " levels");
        } else if (json instanceof JsonObject object) {
            object.forEach(field -> requireDepth(field.getValue(), left - 1));
        } else if (json instanceof JsonArray array) {
            array.forEach(item -> requireDepth(item, left - 1));
        }
    }
}
