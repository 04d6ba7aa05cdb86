package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ws.MessageAssembler.Unacceptable;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Maps requests, responses and events to the messages of a socket. The {@link WebSocketConnection}
 * handles everything else, such as authentication, rights and rates, in the same way for each
 * subprotocol.
 */
interface Subprotocol {
    /**
     * The name that the client has offered and the member confirms in the handshake. Empty if it
     * has offered none. A client with a name also gets the events {@code welcome} and {@code ping}.
     */
    default Optional<String> name() {
        return Optional.empty();
    }

    /**
     * The message to send as soon as a socket is open.
     *
     * @param authenticated whether the handshake has authenticated the client, or no credential is
     *     needed
     */
    Optional<String> greeting(boolean authenticated);

    /**
     * Splits the text of a WebSocket message into the messages in it, in order.
     *
     * @throws Unacceptable if no client of this subprotocol would send it
     */
    List<String> messages(String text) throws Unacceptable;

    /**
     * Parses one message, and passes the listener its request, or the reason why it is invalid. A
     * message never contains more than one request.
     */
    void read(String message, Listener listener);

    /** Encodes an event; empty if this subprotocol has no form for it. */
    Optional<String> event(String name, JsonObject data);

    interface Listener {
        void onRequest(Request request);

        /** Receives the response to an invalid message. */
        void onErrorResponse(String text);

        /** Receives the error of an invalid message, apart from any response to it. */
        default void onInvalid(OperationFailure why) {}
    }

    /**
     * A request from a client.
     *
     * @param id the client's id for the request, for logs; empty if it has none
     * @param encoder encodes the outcome
     */
    record Request(String id, String op, JsonObject args, ResponseEncoder encoder) {
        /** Returns a copy that suffices for the response, and does not retain the arguments. */
        Request withoutArgs() {
            return new Request(id, op, JsonObject.of(), encoder);
        }
    }

    /** Encodes the outcome of one request; empty where the subprotocol sends nothing. */
    interface ResponseEncoder {
        Optional<String> success(JsonObject result);

        Optional<String> failure(OperationFailure why);
    }

    /** Whether the client has asked for the event {@code leaving}. */
    default boolean announcesLeaving() {
        return false;
    }

    /** Whether the client has asked for the event {@code members}. */
    default boolean announcesMembers() {
        return false;
    }
}
