package dev.carabiner.api.ways;

import static dev.carabiner.cluster.TestCluster.await;

import dev.carabiner.Carabiner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;

/** Passes connections on to a port of loopback, with delays. It ends with its Vert.x. */
final class Relay {
    private final Vertx vertx;
    private final NetServer server;

    private volatile long latencyMillis;
    private volatile Future<Void> passing = Future.succeededFuture();
    private volatile CompletableFuture<Long> dialledNanos = new CompletableFuture<>();

    static Relay to(Vertx vertx, Carabiner gateway) {
        return new Relay(vertx, URI.create(gateway.http()).getPort());
    }

    Relay(Vertx vertx, int port) {
        this.vertx = vertx;
        NetClient client = vertx.createNetClient();
        server = await(vertx.createNetServer()
                .connectHandler(near -> accept(near.pause(), client, port))
                .listen(0, "127.0.0.1"));
    }

    String address() {
        return "127.0.0.1:" + server.actualPort();
    }

    String url() {
        return "http://" + address();
    }

    /** From now on, delays all bytes by this much in each direction. */
    void delayBytes(long millis) {
        latencyMillis = millis;
    }

    /** Passes no connection on until the caller completes the promise. */
    Promise<Void> holdDials() {
        Promise<Void> promise = Promise.promise();
        passing = promise.future();
        return promise;
    }

    /** Completes with the time at which the next connection comes. */
    CompletableFuture<Long> nextDial() {
        dialledNanos = new CompletableFuture<>();
        return dialledNanos;
    }

    /** Ends all connections, and refuses new ones. */
    void close() {
        await(server.close());
    }

    private void accept(NetSocket near, NetClient client, int port) {
        dialledNanos.complete(System.nanoTime());
        Context context = vertx.getOrCreateContext();
        passing.onSuccess(passed -> context.runOnContext(now -> client.connect(port, "127.0.0.1")
                .onComplete(
                        far -> {
                            forward(near, far);
                            forward(far, near);
                        },
                        refused -> close(near))));
    }

    private void forward(NetSocket from, NetSocket to) {
        from.handler(bytes -> after(latencyMillis, () -> {
                    var _ = to.write(bytes);
                }))
                .exceptionHandler(reset -> {})
                .closeHandler(ended -> after(latencyMillis, () -> close(to)))
                .resume();
    }

    private static void close(NetSocket socket) {
        var _ = socket.close();
    }

    private void after(long millis, Runnable step) {
        if (millis > 0) {
            vertx.setTimer(millis, due -> step.run());
        } else {
            step.run();
        }
    }
}
