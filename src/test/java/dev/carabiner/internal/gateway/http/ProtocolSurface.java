package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.access.Right;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.released.Surface;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Lists routes, operations, error codes and scopes from the code, and arguments and fields from the
 * OpenAPI and AsyncAPI documents. {@link ContractTest}, {@link ContractIT}, {@link
 * ContractMemberIT} and {@link MessageContractIT} hold the code to those documents. The event bus
 * carries the same arguments, results and events as a WebSocket.
 */
public final class ProtocolSurface {
    private static final List<String> LIMITS =
            List.of("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems");

    private final Surface surface;
    private final JsonObject document;

    private ProtocolSurface(Surface surface, String resource) {
        this.surface = surface;
        this.document = ContractCompiler.parsed(Contract.resource(resource));
    }

    public static void addTo(Surface surface) {
        Stream.of(Op.values()).forEach(op -> surface.add("operation " + op.label()));
        Stream.of(Right.values()).forEach(right -> surface.add("scope " + right.label()));
        Stream.of(ErrorCode.values()).forEach(code -> surface.add("error " + code.label(), "status " + code.status()));
        Health health = new Health(() -> Future.succeededFuture(Readiness.Verdict.READY));
        HttpRoutes routes = new HttpRoutes(
                Contract.load(),
                () -> {
                    throw new AssertionError("no request is sent");
                },
                health);
        routes.show(new MetricsEndpoint(
                (accept, levels) -> Future.failedFuture("no request is sent"), () -> new GatewayGauges(0, 0, 0)));
        routes.all().forEach(route -> surface.add("route " + route, "served"));
        new ProtocolSurface(surface, Contract.MESSAGES).messages();
        new ProtocolSurface(surface, "openapi.yaml").routes();
    }

    private void messages() {
        JsonObject messages = at(document, "/channels/socket/messages");
        for (String name : messages.fieldNames()) {
            JsonObject payload = at(messages, "/" + name + "/payload");
            schema((at(payload, "/properties").containsKey("op") ? "argument " : "field ") + name + " ", payload);
        }
    }

    private void routes() {
        schema("field error ", at(document, "/components/schemas/Error"));
        JsonObject paths = at(document, "/paths");
        for (String path : paths.fieldNames()) {
            JsonObject item = paths.getJsonObject(path);
            item.fieldNames().stream()
                    .filter(method -> !method.equals("parameters"))
                    .forEach(method -> {
                        String route = method.toUpperCase(Locale.ROOT) + " " + path;
                        JsonObject operation = item.getJsonObject(method);
                        Stream.concat(objects(item, "parameters"), objects(operation, "parameters"))
                                .forEach(parameter -> parameter(route, parameter));
                        request(route, operation);
                        responses(route, operation);
                    });
        }
    }

    private void parameter(String route, JsonObject parameter) {
        String name = parameter.getString("in") + " " + parameter.getString("name");
        schema("argument " + route + " " + name, at(parameter, "/schema"));
        if (parameter.getBoolean("required", false)) {
            surface.add("route " + route, "requires " + name);
        }
    }

    private void request(String route, JsonObject operation) {
        objects(operation, "security")
                .filter(scheme -> scheme.containsKey("token"))
                .forEach(scheme -> {
                    surface.add("route " + route, "requires credential");
                    values(scheme, "token").forEach(scope -> surface.add("route " + route, "requires scope " + scope));
                });
        JsonObject body = at(operation, "/requestBody");
        if (!body.isEmpty()) {
            schema("argument " + route + " body", at(body, "/content/application~1json/schema"));
        }
        if (body.getBoolean("required", false)) {
            surface.add("route " + route, "requires body");
        }
    }

    private void responses(String route, JsonObject operation) {
        String id = operation.getString("operationId");
        surface.add("route " + route, "operation " + id);
        at(operation, "/responses").fieldNames().stream()
                .filter(status -> Integer.parseInt(status) < 400)
                .forEach(status -> surface.add("route " + route, "status " + status));
        JsonObject success = at(operation, "/responses/200");
        at(success, "/headers").fieldNames().forEach(header -> surface.add("route " + route, "header " + header));
        JsonObject result = at(success, "/content/application~1json/schema");
        // The AsyncAPI document copies the results of operations from here, so they are listed already.
        if (!result.isEmpty() && Op.find(id).isEmpty()) {
            schema("field " + id + " ", result);
        }
    }

    /** Adds a value and everything in it. The name says whether a client sends it or reads it. */
    private void schema(String name, JsonObject schema) {
        String entry = name.strip();
        boolean sent = name.startsWith("argument ");
        surface.add(entry);
        if (schema.containsKey("type")) {
            surface.add(entry, schema.getValue("type").toString());
        }
        Stream.concat(values(schema, "enum"), Stream.ofNullable(schema.getValue("const")))
                .forEach(value -> surface.add(entry, "value " + value));
        if (sent) {
            obligations(entry, schema);
        } else {
            values(schema, "required").forEach(field -> surface.add(name + "." + field, "always"));
        }
        Stream.of("allOf", "anyOf", "oneOf")
                .flatMap(key -> objects(schema, key))
                .forEach(part -> schema(name, part));
        JsonObject properties = at(schema, "/properties");
        properties.fieldNames().forEach(field -> schema(name + "." + field, at(properties, "/" + field)));
        if (schema.containsKey("items")) {
            schema(name + "[]", at(schema, "/items"));
        }
        if (schema.getValue("additionalProperties") instanceof JsonObject others) {
            schema(name + ".*", resolved(others));
        }
    }

    private void obligations(String entry, JsonObject schema) {
        values(schema, "required").forEach(field -> surface.add(entry, "requires " + field));
        LIMITS.stream()
                .filter(schema::containsKey)
                .forEach(limit -> surface.add(entry, "requires " + limit + " " + schema.getValue(limit)));
        Stream.of("enum", "pattern").filter(schema::containsKey).forEach(key -> surface.add(entry, "requires " + key));
        if (schema.containsKey("default")) {
            surface.add(entry, "default '" + schema.getValue("default") + "'");
        }
    }

    /** The object at a JSON pointer; empty if there is none. */
    private JsonObject at(JsonObject parent, String pointer) {
        return resolved((JsonObject) JsonPointer.from(pointer).queryJsonOrDefault(parent, new JsonObject()));
    }

    private JsonObject resolved(JsonObject object) {
        if (!object.containsKey("$ref")) {
            return object;
        }
        return at(document, object.getString("$ref").substring(1)).copy().mergeIn(object);
    }

    private Stream<JsonObject> objects(JsonObject parent, String key) {
        return values(parent, key).map(value -> resolved((JsonObject) value));
    }

    private static Stream<Object> values(JsonObject parent, String key) {
        return parent.getJsonArray(key, new JsonArray()).stream();
    }
}
