package dev.carabiner.internal.gateway.http;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Validates the arguments of a request against the contract. Refusals have the usual form: the
 * field, the value, and what was expected.
 */
final class RequestSchema {
    private static final String PREFIX = "#/";
    private static final JsonArray NO_CHOICES = new JsonArray(List.of());

    private final Map<String, JsonObject> fields;
    private final Set<String> required;
    private final List<String> inBody;
    private final Validator validator;

    /**
     * @param fields the schema of each argument, without references
     * @param inPath the arguments in the path, which a client cannot leave out
     * @param validator validates the arguments that are present, all together
     */
    RequestSchema(Map<String, JsonObject> fields, Set<String> required, Set<String> inPath, Validator validator) {
        this.fields = new LinkedHashMap<>(fields);
        this.required = Set.copyOf(required);
        this.inBody = new ArrayList<>(fields.keySet());
        this.inBody.removeAll(inPath);
        this.validator = validator;
    }

    /**
     * Returns whether the argument is a number. Path and query values arrive as text and must
     * be converted.
     */
    boolean isInteger(String field) {
        JsonObject schema = fields.get(field);
        return schema != null && "integer".equals(schema.getString("type"));
    }

    /** Returns whether the argument is a list. One in a query is a list of numbers. */
    boolean isList(String field) {
        JsonObject schema = fields.get(field);
        return schema != null && "array".equals(schema.getString("type"));
    }

    /**
     * Checks which arguments there are. Removes those that are null, and puts words into lower case.
     *
     * @throws OperationFailure {@code bad_request}
     */
    void checkNames(JsonObject args) {
        for (String field : args.fieldNames()) {
            if (!fields.containsKey(field)) {
                String known = inBody.isEmpty() ? "no arguments" : "one of " + String.join(", ", inBody);
                throw BadRequests.unknown(field, "field", known);
            }
        }
        for (String field : fields.keySet()) {
            normalise(args, field);
            if (required.contains(field) && !args.containsKey(field)) {
                throw BadRequests.missing(field, expected(field));
            }
        }
    }

    /** As {@link #checkNames}, and checks the values too. */
    void check(JsonObject args) {
        checkNames(args);
        findViolation(args).ifPresent(refused -> {
            throw refused;
        });
    }

    /**
     * Returns the {@code bad_request} for the first value that the contract does not allow. Lists are
     * left to the operation: the validator takes a second for ten thousand wrong items.
     */
    Optional<OperationFailure> findViolation(JsonObject args) {
        JsonObject flat = new JsonObject(new LinkedHashMap<>(args.getMap()));
        flat.fieldNames().removeIf(field -> isList(field) && args.getValue(field) instanceof JsonArray);
        OutputUnit result = validator.validate(flat);
        return result.getValid() ? Optional.empty() : Optional.of(refusal(result, args));
    }

    private void normalise(JsonObject args, String field) {
        Object value = args.getValue(field);
        if (value == null) {
            args.remove(field);
        } else if (value instanceof String word && choices(field).contains(word.toLowerCase(Locale.ROOT))) {
            args.put(field, word.toLowerCase(Locale.ROOT));
        }
    }

    /** The words that the argument can be; empty if it is no choice. */
    private JsonArray choices(String field) {
        JsonObject schema = fields.get(field);
        JsonArray choices = schema == null ? null : schema.getJsonArray("enum");
        return choices == null ? NO_CHOICES : choices;
    }

    private OperationFailure refusal(OutputUnit result, JsonObject args) {
        // The first error names the field as a whole; those after it give the engine's reasons.
        String location = result.getErrors().stream()
                .map(OutputUnit::getInstanceLocation)
                .filter(where -> where.startsWith(PREFIX))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("refused without a field: " + result.getErrors()));
        String field = location.substring(PREFIX.length()).split("/", 2)[0];
        Object value = args.getValue(field);
        if (value instanceof String text && tooLong(field, text)) {
            return BadRequests.because(field, text.length() + " characters", expected(field));
        }
        JsonObject schema = fields.getOrDefault(field, new JsonObject());
        return isInteger(field)
                ? BadRequests.outOfRange(
                        field, value, integerKind(schema), schema.getLong("minimum"), schema.getLong("maximum"))
                : BadRequests.of(field, value, expected(field));
    }

    private static String integerKind(JsonObject schema) {
        return "an integer, " + (schema.containsKey("title") ? schema.getString("title") + ", " : "");
    }

    private boolean tooLong(String field, String text) {
        Integer longest = fields.getOrDefault(field, new JsonObject()).getInteger("maxLength");
        return longest != null && text.length() > longest;
    }

    private String expected(String field) {
        JsonObject schema = fields.getOrDefault(field, new JsonObject());
        if (!choices(field).isEmpty()) {
            return choices(field).stream().map(String::valueOf).collect(Collectors.joining(" | "));
        }
        if (isInteger(field)) {
            return integerKind(schema) + schema.getValue("minimum") + " to " + schema.getValue("maximum");
        }
        return schema.getString("title", "string".equals(schema.getString("type")) ? "a string" : "an object");
    }
}
