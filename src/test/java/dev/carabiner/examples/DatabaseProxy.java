package dev.carabiner.examples;

import static dev.carabiner.cluster.TestCluster.await;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Passes connections on to a database on loopback, and cuts them at the worst moments. */
public final class DatabaseProxy {
    private final NetServer server;
    private final AtomicBoolean losesNextAnswer = new AtomicBoolean();
    private final AtomicReference<@Nullable Delay> nextDelay = new AtomicReference<>();

    private record Delay(Future<Void> until, Promise<Void> answered) {}

    public DatabaseProxy(Vertx vertx, int databasePort) {
        NetClient client = vertx.createNetClient();
        this.server = await(vertx.createNetServer()
                .connectHandler(application -> {
                    application.pause();
                    client.connect(databasePort, "127.0.0.1").onSuccess(database -> join(application, database));
                })
                .listen(0, "127.0.0.1"));
    }

    public int port() {
        return server.actualPort();
    }

    /** The database carries out the next request, and its connection is cut before the answer. */
    public void loseNextAnswer() {
        losesNextAnswer.set(true);
    }

    /**
     * The connection of the next request is cut, and the request reaches the database later.
     *
     * @return completes when the database has answered it
     */
    Future<Void> delayNextRequest(Future<Void> until) {
        Delay delay = new Delay(until, Promise.promise());
        nextDelay.set(delay);
        return delay.answered().future();
    }

    private void join(NetSocket application, NetSocket database) {
        application.handler(request -> {
            Delay delay = nextDelay.getAndSet(null);
            if (delay == null) {
                var _ = database.write(request);
                return;
            }
            database.handler(answer -> delay.answered().tryComplete());
            var _ = application.closeHandler(null).close();
            delay.until().onComplete(now -> database.write(request).onFailure(delay.answered()::tryFail));
        });
        database.handler(answer -> {
            var _ = losesNextAnswer.getAndSet(false) ? application.close() : application.write(answer);
        });
        application.closeHandler(closed -> database.close().onFailure(gone -> {}));
        application.resume();
    }
}
