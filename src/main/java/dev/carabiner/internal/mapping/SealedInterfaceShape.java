package dev.carabiner.internal.mapping;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A sealed interface, as the object of its case with one more field, which names the case.
 *
 * @param cases by their simple names
 */
record SealedInterfaceShape(Map<String, RecordShape> cases) implements Shape {
    static final String TYPE = "type";

    @Override
    public Object write(@Nullable Object value, int depth) {
        Object given = value == null ? null : value.getClass().getSimpleName();
        RecordShape shape = value == null ? null : cases.get(given);
        if (value == null || shape == null) {
            throw Misfit.of(given, "one of " + cases.keySet());
        }
        return shape.writeInto(new JsonObject().put(TYPE, given), value, depth);
    }

    @Override
    public Object read(@Nullable Object json, int depth) {
        JsonObject fields = Shape.as(JsonObject.class, json, "an object");
        Object name = fields.getValue(TYPE);
        RecordShape shape = name instanceof String ? cases.get(name) : null;
        if (shape == null) {
            throw Misfit.of(name, "one of " + cases.keySet()).inField(TYPE);
        }
        return shape.readFrom(fields, Set.of(TYPE), depth);
    }
}
