package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.gateway.Representation;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.SchemaRepository;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The OpenAPI document of the HTTP gateway, and the AsyncAPI document of the WebSocket gateway. The
 * HTTP gateway takes its paths and methods from the first, and validates requests against it.
 *
 * <p>The request validator of Vert.x reads the same document, and a test runs it, but it cannot
 * serve this gateway, for four reasons:
 *
 * <ul>
 *   <li>It validates requests on a worker thread, one after another, and sets up a new validator
 *       for each: 150 microseconds of processor time for an acquire, where the checks here take 25.
 *   <li>It parses path parameters as JSON, so no lock could be called {@code 1.5} or {@code a"b}.
 *   <li>It requires a content type that {@code curl -d} does not send.
 *   <li>Its refusals show neither the value nor what was expected.
 * </ul>
 *
 * <p>So this gateway uses only the schema engine behind it.
 *
 * @param document the OpenAPI document as served
 * @param messages the AsyncAPI document as served
 * @param endpoints one for each operation in the document
 */
public record Contract(Representation document, Representation messages, List<OperationEndpoint> endpoints) {
    /** The OpenAPI document as JSON. */
    static final String DOCUMENT = "openapi.json";

    /** The AsyncAPI document with all operations, as served. */
    static final String MESSAGES = "messages.yaml";

    private static final String BASE = "carabiner://contract/";

    public Contract {
        endpoints = List.copyOf(endpoints);
    }

    /** Reads the documents bundled with the program. Any error in them is a bug, and is thrown. */
    public static Contract load() {
        JsonObject document = OwnJson.object(resource(DOCUMENT));
        return new Contract(
                representation(resource("openapi.yaml")),
                representation(resource(MESSAGES)),
                endpoints(document.getJsonObject("components").getJsonObject("schemas"), operations(document)));
    }

    private static Representation representation(String yaml) {
        return Representation.of(Buffer.buffer(yaml), "application/yaml", "public, max-age=300");
    }

    static String resource(String name) {
        try (InputStream in = Contract.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<OperationEndpoint> endpoints(JsonObject components, List<ContractOperation> operations) {
        // One schema covers all arguments of an operation, wherever they are in the request: they
        // form one flat object.
        JsonObject requests = new JsonObject();
        operations.forEach(operation -> requests.put(operation.op().label(), operation.checkedSchema()));
        JsonObject schemas = new JsonObject()
                .put("components", new JsonObject().put("schemas", components))
                .put("requests", requests);
        JsonSchemaOptions options = new JsonSchemaOptions()
                .setDraft(Draft.DRAFT202012)
                .setBaseUri(BASE)
                .setOutputFormat(OutputFormat.Basic);
        SchemaRepository repository =
                SchemaRepository.create(options, new WholeNumbers()).dereference(JsonSchema.of(schemas));
        return operations.stream()
                .map(operation -> operation.endpoint(repository.validator(
                        BASE + "#/requests/" + operation.op().label())))
                .toList();
    }

    static List<ContractOperation> operations(JsonObject document) {
        Map<String, Op> ops = ContractOperation.ops();
        List<ContractOperation> found = new ArrayList<>();
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            JsonObject item = paths.getJsonObject(path);
            for (String method : item.fieldNames()) {
                if (method.equals("parameters")) {
                    continue;
                }
                Op op = ops.get(item.getJsonObject(method).getString("operationId"));
                if (op != null) { // Other entries are not operations; the gateway serves them itself.
                    found.add(ContractOperation.of(document, op, method.toUpperCase(Locale.ROOT), path));
                }
            }
        }
        return found;
    }
}
