package dev.carabiner.internal.gateway.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the AsyncAPI document of the WebSocket gateway. A file describes the messages that only a
 * WebSocket has. The operations come from the OpenAPI document, so that their arguments and results
 * are described once.
 */
final class MessageContract {
    private static final String CHANNEL = "#/channels/socket";

    private final JsonObject document;
    private final JsonObject messages;

    private MessageContract(JsonObject document) {
        this.document = document;
        this.messages =
                document.getJsonObject("channels").getJsonObject("socket").getJsonObject("messages");
    }

    /**
     * Combines the two documents.
     *
     * @param file the AsyncAPI document without the operations
     * @param schemas the schemas of the OpenAPI document, to which the file may add properties
     * @param operations the operations of the OpenAPI document
     */
    static JsonObject combined(JsonObject file, JsonObject schemas, List<ContractOperation> operations) {
        JsonObject document = file.copy();
        document.getJsonObject("components").getJsonObject("schemas").mergeIn(schemas, true);
        MessageContract contract = new MessageContract(document);
        operations.forEach(contract::add);
        List.of("auth", "ping", "watch.start", "watch.stop").forEach(contract::addRequest);
        return document;
    }

    private void add(ContractOperation operation) {
        String op = operation.op().label();
        JsonObject special = messages.getJsonObject(op, new JsonObject());
        messages.put(op, request(operation).mergeIn(special, true));
        messages.put(
                op + ".answer",
                message(new JsonObject()
                        .put("id", reference("#/components/schemas/AnsweredId"))
                        .put("ok", new JsonObject().put("const", true))
                        .put("result", operation.resultSchema())));
        addRequest(op);
    }

    private static JsonObject request(ContractOperation operation) {
        JsonObject arguments = operation.messageSchema();
        JsonObject request = message(new JsonObject()
                .put("id", reference("#/components/schemas/Id"))
                .put("op", new JsonObject().put("const", operation.op().label()))
                .put("args", arguments));
        JsonObject payload = request.getJsonObject("payload").put("additionalProperties", false);
        if (!arguments.containsKey("required")) {
            payload.getJsonArray("required").remove("args");
        }
        return request.put("summary", operation.summary());
    }

    private static JsonObject message(JsonObject properties) {
        return new JsonObject()
                .put(
                        "payload",
                        new JsonObject()
                                .put("type", "object")
                                .put("required", new JsonArray(new ArrayList<>(properties.fieldNames())))
                                .put("properties", properties));
    }

    /** Adds the operation that has this message as its request. */
    private void addRequest(String op) {
        JsonArray responses = new JsonArray()
                .add(reference(CHANNEL + "/messages/" + op + ".answer"))
                .add(reference(CHANNEL + "/messages/failure"));
        document.getJsonObject("operations")
                .put(
                        op,
                        new JsonObject()
                                .put("action", "receive")
                                .put("channel", reference(CHANNEL))
                                .put("messages", new JsonArray().add(reference(CHANNEL + "/messages/" + op)))
                                .put(
                                        "reply",
                                        new JsonObject()
                                                .put("channel", reference(CHANNEL))
                                                .put("messages", responses)));
    }

    private static JsonObject reference(String target) {
        return new JsonObject().put("$ref", target);
    }
}
