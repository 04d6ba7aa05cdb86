package dev.carabiner.internal.tools.demo;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A program outside of the cluster that keeps a WebSocket open. */
final class SocketCaller implements DemoClient {
    private final Context context;
    private final WebSocket socket;
    private final String member;

    // Owned by the context of the socket.
    private final Map<Integer, Promise<JsonObject>> unanswered = new HashMap<>();
    private int lastId;

    private SocketCaller(Context context, WebSocket socket, String member) {
        this.context = context;
        this.socket = socket;
        this.member = member;
        socket.textMessageHandler(this::onFrame);
        socket.closeHandler(closed -> fail());
    }

    static Future<DemoClient> connect(Vertx vertx, WebSocketClient client, String baseUrl, String member) {
        URI base = URI.create(baseUrl);
        Promise<DemoClient> connected = Promise.promise();
        Context context = vertx.getOrCreateContext();
        WebSocketConnectOptions gateway = new WebSocketConnectOptions().setAllowOriginHeader(false);
        gateway.setHost(base.getHost()).setPort(base.getPort()).setURI("/v1/ws");
        context.runOnContext(now -> client.connect(gateway)
                .<DemoClient>map(socket -> new SocketCaller(context, socket, member))
                .onComplete(connected));
        return connected.future();
    }

    @Override
    public String gateway() {
        return "WebSocket, " + member;
    }

    @Override
    public Future<JsonObject> call(String op, JsonObject args) {
        Promise<JsonObject> response = Promise.promise();
        context.runOnContext(now -> {
            int id = ++lastId;
            unanswered.put(id, response);
            JsonObject frame = new JsonObject().put("id", id).put("op", op).put("args", args);
            socket.writeTextMessage(frame.encode()).onFailure(response::tryFail);
        });
        return response.future();
    }

    private void onFrame(String text) {
        JsonObject frame = new JsonObject(text);
        Promise<JsonObject> response = unanswered.remove(frame.getInteger("id", 0));
        if (response == null) {
            return; // An event, such as lock.lost.
        }
        if (frame.getBoolean("ok", false)) {
            response.tryComplete(frame.getJsonObject("result"));
        } else {
            response.tryFail(CallFailure.of(frame.getJsonObject("error")));
        }
    }

    private void fail() {
        List.copyOf(unanswered.values())
                .forEach(
                        response -> response.tryFail(new IllegalStateException(gateway() + ": the socket was closed")));
        unanswered.clear();
    }
}
