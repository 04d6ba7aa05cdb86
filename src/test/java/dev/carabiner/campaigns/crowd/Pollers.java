package dev.carabiner.campaigns.crowd;

import dev.carabiner.LockException;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Sockets that keep 500 {@code lock.get} in flight, beside some that ask and never read. They have
 * a Vert.x of their own, and parse no document, so that they do not delay the crowd's renewals.
 */
final class Pollers {
    private static final int SOCKETS = 50;
    private static final int DEAF_SOCKETS = 20;
    private static final int READS_A_SOCKET = 10;
    private static final int MESSAGE_LIMIT = 16 << 20;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Vertx vertx = Vertx.vertx();
    private final WebSocketClient client = vertx.createWebSocketClient(new WebSocketClientOptions()
            .setMaxConnections(SOCKETS + DEAF_SOCKETS)
            .setMaxFrameSize(MESSAGE_LIMIT)
            .setMaxMessageSize(MESSAGE_LIMIT));
    private final Tally tally;
    private final String request;
    private volatile boolean stopped;

    Pollers(Tally tally, String lock) {
        this.tally = tally;
        this.request = JsonObject.of("id", 1, "op", "lock.get", "args", JsonObject.of("lock", lock))
                .encode();
    }

    /** Polls the members for this long, and returns when every read has its response. */
    void poll(List<Integer> ports, Duration time) throws InterruptedException {
        for (int i = 0; i < SOCKETS + DEAF_SOCKETS; i++) {
            WebSocket socket = client.connect(ports.get(i % ports.size()), "127.0.0.1", "/v1/ws")
                    .await();
            Runnable read = i < SOCKETS
                    ? new Poller(socket)::read
                    : () -> socket.pause().writeTextMessage(request);
            for (int reads = 0; reads < READS_A_SOCKET; reads++) {
                read.run();
            }
        }
        Setup.sustain(time);
        stopped = true;
        Application.awaitUntil(() -> tally.open() == 0);
    }

    /** All reads of a socket are alike, so a response counts for the oldest. */
    private final class Poller {
        private final WebSocket socket;
        private final Queue<Promise<Void>> open = new ConcurrentLinkedQueue<>();

        Poller(WebSocket socket) {
            this.socket = socket;
            socket.textMessageHandler(this::onMessage);
            socket.closeHandler(
                    closed -> open.forEach(read -> read.tryFail(new LockException("closed", "by the member"))));
        }

        void read() {
            if (!stopped && !socket.isClosed()) {
                Promise<Void> read = Promise.promise();
                open.add(read);
                tally.count(read.future());
                socket.writeTextMessage(request).onFailure(read::tryFail);
            }
        }

        private void onMessage(String text) {
            if (text.startsWith("{\"id\":1,\"ok\":true")) {
                open.remove().tryComplete();
                read();
            } else if (text.startsWith("{\"id\":1,")) {
                JsonObject error = new JsonObject(text).getJsonObject("error");
                open.remove().tryFail(new LockException(error.getString("code"), error.getString("message")));
                vertx.setTimer(RETRY_DELAY.toMillis(), later -> read());
            }
        }
    }
}
