package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message from a member. */
sealed interface ServerMessage {
    /** Whether this is the result or the failure of the request with this id. */
    default boolean respondsTo(long id) {
        return (this instanceof Result result && result.id() == id)
                || (this instanceof Failure failure && failure.id().equals(Optional.of(id)));
    }

    /** The result of an operation. */
    record Result(long id, JsonObject result) implements ServerMessage {}

    /** The failure of an operation. It has no id if the member could not read the request. */
    record Failure(Optional<Long> id, OperationFailure failure) implements ServerMessage {}

    /** An event, which the member sends without a request. */
    record Event(String name, JsonObject data) implements ServerMessage {}

    /**
     * Parses a message.
     *
     * @throws IllegalArgumentException if the message does not follow the protocol. The exception
     *     names what is wrong and shows nothing of the content.
     */
    static ServerMessage parse(String text) {
        try {
            if (OwnJson.value(text) instanceof JsonObject frame) {
                return parse(frame);
            }
        } catch (RuntimeException malformed) {
            throw new IllegalArgumentException("an unreadable message", malformed);
        }
        throw new IllegalArgumentException("a message that is not an object");
    }

    private static ServerMessage parse(JsonObject frame) {
        if (frame.containsKey("event")) {
            return new Event(
                    required(frame.getString("event"), "event"), required(frame.getJsonObject("data"), "data"));
        }
        Optional<Long> id = Optional.ofNullable(frame.getLong("id"));
        if (required(frame.getBoolean("ok"), "ok")) {
            return new Result(id.orElseThrow(() -> missing("id")), required(frame.getJsonObject("result"), "result"));
        }
        return new Failure(id, failure(required(frame.getJsonObject("error"), "error")));
    }

    private static OperationFailure failure(JsonObject error) {
        String label = required(error.getString("code"), "code");
        String message = error.getString("message", "");
        JsonObject details = error.getJsonObject("details", new JsonObject());
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.label().equals(label))
                .findFirst()
                .map(code -> new OperationFailure(code, message, details))
                // The code may come from a later release, so the client concludes nothing from it.
                .orElseGet(() -> new OperationFailure(
                        ErrorCode.INTERNAL, BadRequests.printable(label) + ": " + message, details));
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw missing(field);
        }
        return value;
    }

    private static IllegalArgumentException missing(String field) {
        return new IllegalArgumentException(field + " is missing");
    }
}
