package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A request over a WebSocket: {@code {"id", "op", "args"}}.
 *
 * @param id a string or a number of at most {@value #MAX_ID} characters, returned with the
 *     response; only {@code auth} may omit it
 */
public record RequestFrame(Optional<Object> id, String op, JsonObject args) {
    public static final String AUTH = "auth";
    public static final String PING = "ping";

    private static final int MAX_ID = 64;
    private static final Set<String> FIELDS = Set.of("id", "op", "args");

    /** The id for the response to this frame, even an invalid one; empty if none is usable. */
    public static Optional<Object> idOf(JsonObject frame) {
        Object id = frame.getValue("id");
        return isUsable(id) ? Optional.of(id) : Optional.empty();
    }

    /**
     * Parses a frame.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static RequestFrame parse(JsonObject frame) {
        for (String field : frame.fieldNames()) {
            if (!FIELDS.contains(field)) {
                throw BadRequests.unknown(field, "field", "id, op, args");
            }
        }
        if (!(frame.getValue("op") instanceof String op)) {
            throw BadRequests.of("op", frame.getValue("op"), "the name of an operation");
        }
        Optional<Object> id = idOf(frame);
        if (id.isEmpty() && (frame.containsKey("id") || !op.equals(AUTH))) {
            throw BadRequests.of(
                    "id", frame.getValue("id"), "a string or a number of at most " + MAX_ID + " characters");
        }
        Object args = Objects.requireNonNullElseGet(frame.getValue("args"), JsonObject::new);
        if (!(args instanceof JsonObject arguments)) {
            throw BadRequests.of("args", args, "an object");
        }
        return new RequestFrame(id, op, arguments);
    }

    private static boolean isUsable(Object id) {
        if (id instanceof String text) {
            return text.length() <= MAX_ID;
        }
        if (id instanceof Double number && (number.isNaN() || number.isInfinite())) {
            return false; // 1e999 is read as infinity, which has no JSON form for the response.
        }
        // Check the bit length first, to avoid writing out a number of a thousand digits.
        if (id instanceof BigInteger big && big.bitLength() > 4 * MAX_ID) {
            return false;
        }
        return id instanceof Number
                && !(id instanceof BigDecimal)
                && id.toString().length() <= MAX_ID;
    }
}
