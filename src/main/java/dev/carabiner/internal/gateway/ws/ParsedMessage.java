package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** One message, parsed so that the intake can decide whether to admit or queue it. */
final class ParsedMessage implements Subprotocol.Listener {
    // Written only while the message is parsed.
    private Optional<Subprotocol.Request> request = Optional.empty();
    private Optional<String> response = Optional.empty();
    private Optional<OperationFailure> refusal = Optional.empty();

    static ParsedMessage of(Subprotocol subprotocol, String text) {
        ParsedMessage parsed = new ParsedMessage();
        subprotocol.read(text, parsed);
        return parsed;
    }

    private ParsedMessage() {}

    @Override
    public void onRequest(Subprotocol.Request parsed) {
        request = Optional.of(parsed);
    }

    @Override
    public void onErrorResponse(String text) {
        response = Optional.of(text);
    }

    @Override
    public void onInvalid(OperationFailure why) {
        refusal = Optional.of(why);
    }

    Optional<Subprotocol.Request> request() {
        return request;
    }

    /** The response to an invalid message, which has no request. */
    Optional<String> response() {
        return response;
    }

    Optional<OperationFailure> refusal() {
        return refusal;
    }

    /** The operation; the empty string if there is no request. */
    String op() {
        return request.isPresent() ? request.get().op() : "";
    }

    JsonObject args() {
        return request.isPresent() ? request.get().args() : JsonObject.of();
    }
}
