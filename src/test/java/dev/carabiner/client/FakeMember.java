package dev.carabiner.client;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.ServerWebSocketHandshake;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A fake gateway of a member that behaves as the test says, on loopback and any free port. */
final class FakeMember {
    private final HttpServer server;
    private final List<JsonObject> asked = new CopyOnWriteArrayList<>();
    private final List<String> credentials = new CopyOnWriteArrayList<>();
    private final List<String> origins = new CopyOnWriteArrayList<>();
    private final List<ServerWebSocket> sockets = new CopyOnWriteArrayList<>();
    private final List<Throwable> breaks = new CopyOnWriteArrayList<>();
    private final List<Short> closes = new CopyOnWriteArrayList<>();
    private final AtomicInteger handshakes = new AtomicInteger();
    private volatile int refusal;
    private volatile Optional<Future<Void>> admission = Optional.empty();
    private volatile Consumer<ServerWebSocket> greeting = socket -> {};
    private volatile BiConsumer<ServerWebSocket, JsonObject> answering = (socket, request) -> {};

    FakeMember(Vertx vertx) {
        this(vertx, new HttpServerOptions().setHost("127.0.0.1").setPort(0));
    }

    /** @param options its address, and its certificate if it has one */
    FakeMember(Vertx vertx, HttpServerOptions options) {
        server = vertx.createHttpServer(options.addWebSocketSubProtocol(Discovery.SUBPROTOCOL));
        server.webSocketHandshakeHandler(this::shakeHands);
        server.webSocketHandler(this::accept);
        var _ = TestCluster.await(server.listen());
    }

    private void shakeHands(ServerWebSocketHandshake handshake) {
        // Keep this order: tests that await the handshake read the credential next.
        origins.addAll(handshake.headers().getAll("Origin"));
        credentials.add(String.valueOf(handshake.headers().get("Authorization")));
        handshakes.incrementAndGet();
        Context loop = Vertx.currentContext();
        admission.ifPresentOrElse(
                held -> held.onComplete(admitted -> loop.runOnContext(now -> decide(handshake))),
                () -> decide(handshake));
    }

    private void decide(ServerWebSocketHandshake handshake) {
        if (refusal != 0) {
            handshake.reject(refusal).onFailure(gone -> {});
        } else {
            handshake.accept().onFailure(gone -> {});
        }
    }

    private void accept(ServerWebSocket socket) {
        sockets.add(socket);
        socket.exceptionHandler(breaks::add);
        socket.closeHandler(closed -> closes.add(socket.closeStatusCode()));
        socket.textMessageHandler(text -> {
            JsonObject request = new JsonObject(text);
            asked.add(request);
            answering.accept(socket, request);
        });
        greeting.accept(socket);
    }

    String url() {
        return "ws://127.0.0.1:" + server.actualPort();
    }

    int port() {
        return server.actualPort();
    }

    /** Answers each handshake with this HTTP status. */
    void refuse(int status) {
        refusal = status;
    }

    /** Answers no handshake until the returned task has run. */
    Runnable holdHandshakes() {
        Promise<Void> admitted = Promise.promise();
        admission = Optional.of(admitted.future());
        return admitted::complete;
    }

    void stop() {
        TestCluster.await(server.close());
    }

    /** Sets what happens to each new socket. */
    void greet(Consumer<ServerWebSocket> how) {
        greeting = how;
    }

    /** Sets how each request is handled. */
    void answer(BiConsumer<ServerWebSocket, JsonObject> how) {
        answering = how;
    }

    /** Answers each request with its own arguments. */
    void echo() {
        answer((socket, request) -> succeed(socket, request, request.getJsonObject("args")));
    }

    static void succeed(ServerWebSocket socket, JsonObject request, JsonObject result) {
        say(
                socket,
                new JsonObject()
                        .put("id", request.getValue("id"))
                        .put("ok", true)
                        .put("result", result));
    }

    static void fail(ServerWebSocket socket, JsonObject request, String code) {
        fail(socket, request, code, new JsonObject());
    }

    static void fail(ServerWebSocket socket, JsonObject request, String code, JsonObject details) {
        JsonObject error =
                new JsonObject().put("code", code).put("message", "said").put("details", details);
        say(
                socket,
                new JsonObject()
                        .put("id", request.getValue("id"))
                        .put("ok", false)
                        .put("error", error));
    }

    static void say(ServerWebSocket socket, JsonObject message) {
        socket.writeTextMessage(message.encode()).onFailure(gone -> {});
    }

    /**
     * Closes all sockets with this code. Waits for the first socket, because a client may learn of
     * it before this class does.
     */
    void close(int code) {
        TestCluster.awaitUntil("a socket", () -> !sockets.isEmpty());
        sockets.forEach(socket -> socket.close((short) code, "said").onFailure(gone -> {}));
    }

    /** All requests, in order. */
    List<JsonObject> asked() {
        return asked;
    }

    /** The arguments of all requests for this operation. */
    List<JsonObject> asked(String op) {
        return asked.stream()
                .filter(request -> Objects.equals(request.getString("op"), op))
                .map(request -> request.getJsonObject("args"))
                .toList();
    }

    List<String> credentials() {
        return credentials;
    }

    /** The origins of all handshakes, which only browsers send. */
    List<String> origins() {
        return origins;
    }

    int handshakes() {
        return handshakes.get();
    }

    List<ServerWebSocket> sockets() {
        return sockets;
    }

    /** The errors on sockets. */
    List<Throwable> breaks() {
        return breaks;
    }

    /** The close codes of the sockets. */
    List<Short> closes() {
        return closes;
    }
}
