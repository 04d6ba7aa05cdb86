package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.protocol.Op;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Validator;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The part of the contract that describes the requests of one operation. */
final class ContractOperation {
    private final JsonObject document;
    private final Op op;
    private final HttpMethod method;
    private final String path;
    private final JsonObject operation;

    // Filled by the factory.
    private final Map<String, JsonObject> arguments = new LinkedHashMap<>();
    private final Set<String> required = new LinkedHashSet<>();
    private final Set<String> onlyOverHttp = new LinkedHashSet<>();
    private final Set<String> inPath = new LinkedHashSet<>();
    private final Map<String, String> inQuery = new LinkedHashMap<>();
    private OperationEndpoint.Body body = OperationEndpoint.Body.NONE;

    private ContractOperation(JsonObject document, Op op, HttpMethod method, String path, JsonObject operation) {
        this.document = document;
        this.op = op;
        this.method = method;
        this.path = path;
        this.operation = operation;
    }

    /** The operations by their {@code operationId} in the contract. */
    static Map<String, Op> ops() {
        return Arrays.stream(Op.values()).collect(Collectors.toUnmodifiableMap(Op::label, Function.identity()));
    }

    static ContractOperation of(JsonObject document, Op op, String method, String path) {
        JsonObject item = document.getJsonObject("paths").getJsonObject(path);
        JsonObject operation = item.getJsonObject(method.toLowerCase(Locale.ROOT));
        ContractOperation read = new ContractOperation(document, op, HttpMethod.valueOf(method), path, operation);
        read.addParameters(item.getJsonArray("parameters", new JsonArray()));
        read.addParameters(operation.getJsonArray("parameters", new JsonArray()));
        if (operation.containsKey("requestBody")) {
            read.addBody(operation.getJsonObject("requestBody"));
        }
        return read;
    }

    private void addParameters(JsonArray parameters) {
        for (int i = 0; i < parameters.size(); i++) {
            JsonObject parameter = resolved(parameters.getJsonObject(i));
            // A repeatable parameter has a singular name, and its argument the plural.
            String name = parameter.getString("x-argument", parameter.getString("name"));
            switch (parameter.getString("in")) {
                case "path" -> inPath.add(name);
                case "query" -> inQuery.put(parameter.getString("name"), name);
                default -> {
                    continue; // Headers are not arguments of the operation.
                }
            }
            arguments.put(name, parameter.getJsonObject("schema"));
            if (parameter.getBoolean("x-http-only", false)) {
                onlyOverHttp.add(name);
            }
            if (parameter.getBoolean("required", false)) {
                required.add(name);
            }
        }
    }

    private void addBody(JsonObject requestBody) {
        JsonObject schema = resolved(resolved(requestBody)
                .getJsonObject("content")
                .getJsonObject("application/json")
                .getJsonObject("schema"));
        JsonObject properties = schema.getJsonObject("properties");
        properties.fieldNames().forEach(name -> arguments.put(name, properties.getJsonObject(name)));
        schema.getJsonArray("required", new JsonArray()).forEach(name -> required.add((String) name));
        body = OperationEndpoint.Body.ARGUMENTS;
    }

    /** Resolves a reference. Fields next to the reference override those of its target. */
    private JsonObject resolved(JsonObject element) {
        String reference = element.getString("$ref");
        if (reference == null) {
            return element;
        }
        JsonObject target = document;
        for (String step : reference.substring("#/".length()).split("/", -1)) {
            target = Objects.requireNonNull(target.getJsonObject(step), reference);
        }
        JsonObject merged = resolved(target).copy().mergeIn(element);
        merged.remove("$ref");
        return merged;
    }

    Op op() {
        return op;
    }

    /**
     * The schema of the arguments that the gateway validates. {@link RequestSchema} itself checks for
     * unknown and missing ones. Those whose bounds are settings are left to the operation, because
     * only its refusal can give the bounds in force. So are lists of objects, because only its refusal
     * names the entry.
     */
    JsonObject checkedSchema() {
        JsonObject schema = argumentsSchema();
        arguments.forEach((name, argument) -> {
            JsonObject marks = resolved(argument);
            if (marks.getBoolean("x-member-bounds", false) || marks.getBoolean("x-member-checks", false)) {
                schema.getJsonObject("properties").remove(name);
            }
        });
        return schema;
    }

    private JsonObject argumentsSchema() {
        JsonObject properties = new JsonObject();
        arguments.forEach((name, schema) -> properties.put(name, schema.copy()));
        return new JsonObject().put("type", "object").put("properties", properties);
    }

    /** The schema of the arguments in a message, where nothing else checks them. */
    JsonObject messageSchema() {
        JsonObject schema = argumentsSchema().put("additionalProperties", false);
        onlyOverHttp.forEach(schema.getJsonObject("properties")::remove);
        return required.isEmpty() ? schema : schema.put("required", new JsonArray(List.copyOf(required)));
    }

    JsonObject resultSchema() {
        return resolved(operation.getJsonObject("responses").getJsonObject("200"))
                .getJsonObject("content")
                .getJsonObject("application/json")
                .getJsonObject("schema");
    }

    String summary() {
        return operation.getString("summary");
    }

    /** @param validator of {@link #checkedSchema} */
    OperationEndpoint endpoint(Validator validator) {
        Map<String, JsonObject> resolved = new LinkedHashMap<>();
        arguments.forEach((name, schema) -> resolved.put(name, resolved(schema)));
        RequestSchema schema = new RequestSchema(resolved, required, inPath, validator);
        return new OperationEndpoint(op, method, path, inQuery, body, schema);
    }
}
