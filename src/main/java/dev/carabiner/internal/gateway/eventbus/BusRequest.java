package dev.carabiner.internal.gateway.eventbus;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The body of a message to {@code carabiner}: {@code {"op", "args"}}. */
public record BusRequest(String op, JsonObject args) {
    private static final Set<String> FIELDS = Set.of("op", "args");

    /**
     * Parses the body.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static BusRequest parse(@Nullable Object body) {
        if (!(body instanceof JsonObject request)) {
            throw BadRequests.because("body", "not a JsonObject", "{op, args}");
        }
        for (String field : request.fieldNames()) {
            if (!FIELDS.contains(field)) {
                throw BadRequests.unknown(field, "field", "op, args");
            }
        }
        if (!(request.getValue("op") instanceof String op)) {
            throw BadRequests.of("op", request.getValue("op"), "the name of an operation");
        }
        Object args = Objects.requireNonNullElseGet(request.getValue("args"), JsonObject::new);
        if (!(args instanceof JsonObject arguments)) {
            throw BadRequests.of("args", args, "an object");
        }
        return new BusRequest(op, arguments);
    }
}
