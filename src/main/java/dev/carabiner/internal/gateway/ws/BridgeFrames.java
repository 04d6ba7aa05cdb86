package dev.carabiner.internal.gateway.ws;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.gateway.JsonText;
import dev.carabiner.internal.gateway.StrictJson;
import dev.carabiner.internal.gateway.eventbus.BusRequest;
import dev.carabiner.internal.gateway.eventbus.EventBusGateway;
import dev.carabiner.internal.gateway.ws.MessageAssembler.Unacceptable;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subprotocol of Vert.x's event-bus bridge, as far as Carabiner supports it. {@code send} to
 * {@code carabiner} is a request. {@code register} and {@code unregister} on one of the three
 * event addresses start and stop watching. Everything else is refused: other addresses,
 * {@code publish}, headers.
 *
 * <p>Nothing is put on the event bus. A reply address is only a string that the client chose. It is
 * returned with the response; no other client sees it or can send to it.
 */
final class BridgeFrames implements Subprotocol {
    private static final int REPLY_ADDRESS_LIMIT = 64;

    /** The topic to watch for each event address. */
    private static final Map<String, String> TOPICS = Map.of(
            "carabiner.events.members", "members",
            "carabiner.events.ring", "ring",
            "carabiner.events.locks", "locks:");

    private static final Map<String, String> ADDRESSES = Map.of(
            "members.changed", "carabiner.events.members",
            "ring.changed", "carabiner.events.ring",
            "lock.changed", "carabiner.events.locks");

    /** The field with the client's listening address, by message type. */
    private static final Map<String, String> RESPONSE_ADDRESS_FIELDS =
            Map.of("send", "replyAddress", "register", "address", "unregister", "address");

    private static final Set<String> FIELDS = Set.of("type", "address", "headers", "body", "replyAddress");

    private final Framing framing;

    /** How WebSocket messages contain bridge messages. */
    enum Framing {
        /** One bridge message in each WebSocket message. */
        NONE,
        /** Client messages are strings in an array; server messages begin with a letter. */
        SOCKJS
    }

    BridgeFrames(Framing framing) {
        this.framing = framing;
    }

    @Override
    public Optional<String> greeting(boolean authenticated) {
        return framing == Framing.SOCKJS ? Optional.of("o") : Optional.empty();
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<String> messages(String text) throws Unacceptable {
        if (framing == Framing.NONE) {
            return List.of(text);
        }
        if (text.isEmpty()) {
            return List.of();
        }
        // Clients send an array, but the protocol also allows a single string.
        Object value = packed(text);
        List<?> packed = value instanceof JsonArray array ? array.getList() : List.of(value);
        List<String> messages = new ArrayList<>(packed.size());
        for (Object message : packed) {
            if (!(message instanceof String string)) {
                throw notSockJs();
            }
            messages.add(string);
        }
        return messages;
    }

    private static Object packed(String text) throws Unacceptable {
        try {
            return StrictJson.ANY.read(text).orElseThrow(BridgeFrames::notSockJs);
        } catch (StrictJson.Malformed malformed) {
            throw notSockJs();
        }
    }

    private static Unacceptable notSockJs() {
        return new Unacceptable(1002, "not a SockJS message");
    }

    @Override
    public void read(String message, Listener listener) {
        Optional<String> responseAddress = Optional.empty();
        Request request;
        try {
            JsonObject frame = JsonText.object("message", message);
            responseAddress = responseAddress(frame);
            if (frame.getValue("type") instanceof String type && type.equals("ping")) {
                return; // A ping only shows that the client is alive.
            }
            request = request(frame);
        } catch (RuntimeException refused) {
            OperationFailure why = Failures.shown("a bridge message", refused);
            listener.onInvalid(why);
            new AddressEncoder(responseAddress).failure(why).ifPresent(listener::onErrorResponse);
            return;
        }
        listener.onRequest(request);
    }

    /** Returns the address for the response, if the message has a valid one. */
    private static Optional<String> responseAddress(JsonObject frame) {
        String field =
                frame.getValue("type") instanceof String type ? RESPONSE_ADDRESS_FIELDS.getOrDefault(type, "") : "";
        return frame.getValue(field) instanceof String address && address.length() <= REPLY_ADDRESS_LIMIT
                ? Optional.of(address)
                : Optional.empty();
    }

    private Request request(JsonObject frame) {
        for (String field : frame.fieldNames()) {
            if (!FIELDS.contains(field)) {
                throw BadRequests.unknown(field, "field", "one of address, body, headers, replyAddress, type");
            }
        }
        Object headers = frame.getValue("headers", new JsonObject());
        if (headers != null && !(headers instanceof JsonObject object && object.isEmpty())) {
            // Headers would be ignored. A client that sends credentials there must not believe that
            // they count.
            throw BadRequests.because("headers", "not an empty object", "none");
        }
        Object type = frame.getValue("type");
        if (!(frame.getValue("address") instanceof String address)) {
            throw BadRequests.of("address", frame.getValue("address"), "a string");
        }
        return switch (type instanceof String known ? known : "") {
            case "send" -> send(frame, address);
            case "register" -> watch(Op.WATCH_START, address);
            case "unregister" -> watch(Op.WATCH_STOP, address);
            case "publish" -> throw forbidden("type", "publish", "send, register, unregister or ping");
            default -> throw BadRequests.of("type", type, "send, register, unregister or ping");
        };
    }

    private Request send(JsonObject frame, String address) {
        if (!address.equals(EventBusGateway.ADDRESS)) {
            throw forbidden("address", address, EventBusGateway.ADDRESS);
        }
        Object reply = frame.getValue("replyAddress");
        Optional<String> replyAddress = responseAddress(frame);
        if (reply != null && replyAddress.isEmpty()) {
            throw BadRequests.of("replyAddress", reply, "a string of at most " + REPLY_ADDRESS_LIMIT + " characters");
        }
        BusRequest request = BusRequest.parse(frame.getValue("body"));
        if (request.op().equals(Op.WATCH_START.label()) || request.op().equals(Op.WATCH_STOP.label())) {
            throw BadRequests.of("op", request.op(), "a handler registered for one of the event addresses");
        }
        return new Request(replyAddress.orElse(""), request.op(), request.args(), new AddressEncoder(replyAddress));
    }

    private Request watch(Op op, String address) {
        String topic = TOPICS.get(address);
        if (topic == null) {
            throw forbidden(
                    "address",
                    address,
                    "one of "
                            + String.join(
                                    ", ", TOPICS.keySet().stream().sorted().toList()));
        }
        JsonObject args = new JsonObject().put("topics", new JsonArray().add(topic));
        return new Request("", op.label(), args, new FailureOnlyEncoder(new AddressEncoder(Optional.of(address))));
    }

    private static OperationFailure forbidden(String field, String value, String expected) {
        return new OperationFailure(
                ErrorCode.FORBIDDEN, field + ": " + BadRequests.printable(value) + " (expected: " + expected + ")");
    }

    @Override
    public Optional<String> event(String name, JsonObject data) {
        return Optional.ofNullable(ADDRESSES.get(name))
                .map(address -> framed(new JsonObject()
                        .put("type", "rec")
                        .put("address", address)
                        .put("body", data)
                        .put("headers", new JsonObject().put("event", name))));
    }

    private String framed(JsonObject message) {
        String text = OwnJson.text(message);
        return framing == Framing.SOCKJS ? "a" + OwnJson.text(new JsonArray().add(text)) : text;
    }

    /** Encodes responses for an address. Without an address, the client still gets failures. */
    private final class AddressEncoder implements ResponseEncoder {
        private final Optional<String> address;

        private AddressEncoder(Optional<String> address) {
            this.address = address;
        }

        @Override
        public Optional<String> success(JsonObject result) {
            return address.map(to -> framed(
                    new JsonObject().put("type", "rec").put("address", to).put("body", result)));
        }

        @Override
        public Optional<String> failure(OperationFailure why) {
            JsonObject message = new JsonObject().put("type", "err");
            address.ifPresent(to -> message.put("address", to));
            return Optional.of(framed(message.put("failureCode", why.code().status())
                    .put("failureType", "RECIPIENT_FAILURE")
                    .put("message", why.code().label() + ": " + why.getMessage())));
        }
    }

    /** Encodes only failures: the events show a client that its registration succeeded. */
    private record FailureOnlyEncoder(ResponseEncoder delegate) implements ResponseEncoder {
        @Override
        public Optional<String> success(JsonObject result) {
            return Optional.empty();
        }

        @Override
        public Optional<String> failure(OperationFailure why) {
            return delegate.failure(why);
        }
    }
}
