package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ws.MessageAssembler.Unacceptable;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Puts requests, answers and events into the messages of a socket. The
 * {@link WebSocketConnection} handles everything else, such as authentication, rights and rates,
 * in the same way for each subprotocol.
 */
interface Subprotocol {
    /**
     * The name that the client has offered and the member confirms in the handshake. Such a client
     * is also welcomed, and pinged by events; empty if it has offered none.
     */
    default Optional<String> name() {
        return Optional.empty();
    }

    /**
     * The message to send as soon as a socket is open.
     *
     * @param authenticated whether the handshake has shown who the client is, or all may come in
     */
    Optional<String> greeting(boolean authenticated);

    /**
     * Splits the text of a WebSocket message into the messages in it, in order.
     *
     * @throws Unacceptable if no peer that speaks this subprotocol would send it
     */
    List<String> messages(String text) throws Unacceptable;

    /**
     * Reads one message, and passes the listener its request, or the reason why it is invalid. A
     * message never contains more than one request.
     */
    void read(String message, Listener listener);

    /** Encodes an event; empty if this subprotocol has no form for it. */
    Optional<String> event(String name, JsonObject data);

    /** Receives what a message contains. */
    interface Listener {
        /** A request to carry out and answer. */
        void ask(Request request);

        /** A text to send at once. */
        void say(String text);

        /** The message was invalid. An answer to it, if any, is passed to {@link #say}. */
        default void refused(OperationFailure why) {}
    }

    /**
     * A request from a peer.
     *
     * @param id the peer's name for the request, for logs; empty if it has none
     * @param reply encodes the outcome
     */
    record Request(String id, String op, JsonObject args, Reply reply) {
        /** What it takes to answer this request. */
        Request withoutArgs() {
            return new Request(id, op, JsonObject.of(), reply);
        }
    }

    /** Encodes the outcome of one request; empty where the subprotocol sends nothing. */
    interface Reply {
        Optional<String> success(JsonObject result);

        Optional<String> failure(OperationFailure why);
    }
}
