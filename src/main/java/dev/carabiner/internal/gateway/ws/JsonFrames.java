package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.gateway.JsonText;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The subprotocol of the WebSocket gateway: each message is one JSON object, and a response carries
 * the id of its request.
 */
public final class JsonFrames implements Subprotocol {
    /** A client that offers this subprotocol gets the events hello, welcome and ping. */
    private static final String NAME = "carabiner.v1";

    private static final Set<String> KNOWN =
            Set.of(NAME, LeavingEvent.SUBPROTOCOL, WelcomeDocument.MEMBERS_SUBPROTOCOL);

    private final Optional<JsonObject> hello;
    private final List<String> offered;

    private JsonFrames(Optional<JsonObject> hello, List<String> offered) {
        this.offered = offered;
        this.hello = hello;
    }

    /** Returns the form for a client that offered no subprotocol, without those events. */
    public static JsonFrames plain() {
        return new JsonFrames(Optional.empty(), List.of());
    }

    /**
     * Returns the form that the client offered in its handshake.
     *
     * @param offered the headers {@code Sec-WebSocket-Protocol}
     */
    static JsonFrames offered(List<String> offered, SocketLimits limits) {
        List<String> names = offered.stream()
                .flatMap(header -> Arrays.stream(header.split(",", -1)))
                .map(String::strip)
                .filter(KNOWN::contains)
                .distinct()
                .toList();
        return names.contains(NAME)
                ? new JsonFrames(
                        Optional.of(new JsonObject()
                                .put("frame", limits.maxFrame())
                                .put("ping", limits.times().ping().toMillis())),
                        names)
                : plain();
    }

    @Override
    public Optional<String> name() {
        return hello.map(named -> NAME);
    }

    @Override
    public boolean announcesLeaving() {
        return offered.contains(LeavingEvent.SUBPROTOCOL);
    }

    @Override
    public boolean announcesMembers() {
        return offered.contains(WelcomeDocument.MEMBERS_SUBPROTOCOL);
    }

    @Override
    public Optional<String> greeting(boolean authenticated) {
        return hello.flatMap(data -> event("hello", data.copy().put("authenticated", authenticated)));
    }

    @Override
    public List<String> messages(String text) {
        return List.of(text);
    }

    @Override
    public void read(String message, Listener listener) {
        Optional<Object> id = Optional.empty();
        RequestFrame frame;
        try {
            JsonObject json = JsonText.object("frame", message);
            id = RequestFrame.idOf(json);
            frame = RequestFrame.parse(json);
        } catch (RuntimeException refused) {
            OperationFailure why = Failures.shown("a frame", refused);
            listener.onInvalid(why);
            new IdEncoder(id).failure(why).ifPresent(listener::onErrorResponse);
            return;
        }
        String name = frame.id().map(Object::toString).orElse("");
        listener.onRequest(new Request(name, frame.op(), frame.args(), new IdEncoder(frame.id())));
    }

    @Override
    public Optional<String> event(String name, JsonObject data) {
        return Optional.of(OwnJson.text(new JsonObject().put("event", name).put("data", data)));
    }

    private record IdEncoder(Optional<Object> id) implements ResponseEncoder {
        @Override
        public Optional<String> success(JsonObject result) {
            return Optional.of(OwnJson.text(response().put("ok", true).put("result", result)));
        }

        @Override
        public Optional<String> failure(OperationFailure why) {
            return Optional.of(OwnJson.text(response().put("ok", false).put("error", why.toJson())));
        }

        private JsonObject response() {
            JsonObject response = new JsonObject();
            response.put("id", id.orElse(null));
            return response;
        }
    }
}
