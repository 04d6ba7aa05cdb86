package dev.carabiner.internal.gateway.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crowds that ask for large documents and read nothing, at gateways with a small budget. */
@ExtendWith(VertxExtension.class)
class SlowReadersIT {
    private static final int BUDGET = 8 << 20;
    private static final int CROWD = 4;
    private static final String DOCUMENT = "x".repeat(1 << 20);
    /** More than the budget, and more than the operating system takes at once. */
    private static final String HUGE_DOCUMENT = "x".repeat(9 << 20);

    private static final Duration NEVER = Duration.ofHours(1);

    private final ScriptedOperations operations = new ScriptedOperations();
    private final AtomicInteger closed = new AtomicInteger();
    private final ResponseBudget budget = new ResponseBudget(BUDGET, System::nanoTime, closed::incrementAndGet);
    private final List<AutoCloseable> peers = new ArrayList<>();

    private Vertx vertx;
    private Gateways gateways;

    /** Adds one slow reader to the crowd. */
    private interface SlowReader {
        void begin() throws Exception;
    }

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        operations.scripts.put(
                "lock.get",
                args -> Future.succeededFuture(
                        JsonObject.of("text", args.getString("lock").equals("huge") ? HUGE_DOCUMENT : DOCUMENT)));
        gateways = ScriptedGateways.open(
                vertx,
                operations,
                TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 65_536, 100),
                new SocketTimeouts(NEVER, NEVER, NEVER, NEVER, NEVER),
                budget);
    }

    @AfterEach
    void leave() throws Exception {
        for (AutoCloseable peer : peers) {
            peer.close();
        }
        Await.until("nothing counts once the readers are gone", () -> budget.usedBytes() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/ws", "/eventbus/websocket", "/eventbus/0/a/websocket"})
    void sockets_thatDoNotRead_areClosedByTheServerBesideAPromptReader(String path) throws Exception {
        RawPeer prompt = socket(path);
        ScriptedOperations.Scripted promptSession = operations.lastSession();

        crowd(() -> {
            RawPeer slow = socket(path);
            for (int i = 0; i < 9; i++) {
                send(slow, path, "large");
            }
        });
        awaitSettled(prompt);

        send(prompt, path, "huge");

        for (int read = 0; read < HUGE_DOCUMENT.length(); ) {
            RawPeer.Frame frame = prompt.readFrame();
            assertThat(frame.opcode()).isIn(RawPeer.TEXT, RawPeer.CONTINUATION);
            read += frame.payload().length();
        }
        assertThat(promptSession.closes).isEmpty();
        assertSessionsKeepTheirLeases();
    }

    @Test
    void pipelines_thatAreNotRead_areCutAndReleaseNothing() throws Exception {
        int port = gateways.actualPort();
        String host = "Host: localhost:" + port;

        crowd(() -> {
            RawPeer slow = peer();
            slow.sendRequest("POST", "/v1/locks/own/acquire", "{}", host);
            assertThat(slow.readResponse(false).status()).isEqualTo(200);
            slow.send(("GET /v1/locks/large HTTP/1.1\r\n" + host + "\r\n\r\n")
                    .repeat(9)
                    .getBytes(UTF_8));
        });

        assertThat(RawPeer.request(port, "GET", "/v1/locks/huge").json().getString("text"))
                .hasSameSizeAs(HUGE_DOCUMENT);
        assertThat(operations.closes()).containsOnly(Close.BY_SERVER);
        assertThat(operations.calls).containsOnly("lock.acquire", "lock.get");
    }

    @Test
    void files_thatAreNotRead_count() throws Exception {
        int port = mount(withSmallSendBuffer());
        RawPeer slow = peer(port);

        slow.send("GET /client.js HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(9).getBytes(UTF_8));

        Await.until("counted", () -> budget.usedBytes() > 0);
    }

    @Test
    void sockets_withTlsOnSeveralLoopsOfAnApplication_shareTheBudget() throws Exception {
        TestAuthority.Leaf leaf = TestAuthority.named("web").leaf("application");
        HttpServerOptions tls = withSmallSendBuffer()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(leaf.certificate()))
                        .setKeyValue(Buffer.buffer(leaf.key())));
        List<Integer> ports = List.of(mount(tls), mount(tls));
        WebSocketClient client = vertx.createWebSocketClient(new WebSocketClientOptions()
                .setSsl(true)
                .setTrustAll(true)
                .setVerifyHost(false)
                .setReceiveBufferSize(16 << 10));
        List<WebSocket> sockets = new ArrayList<>();

        crowd(() -> {
            WebSocket slow = Await.result(client.connect(ports.get(sockets.size() % 2), "127.0.0.1", "/v1/ws"));
            sockets.add(slow.pause());
            Await.result(slow.writeTextMessage(get("/v1/ws", "large")));
        });

        assertSessionsKeepTheirLeases();
        sockets.forEach(WebSocket::resume);
        Await.until("the others have caught up", () -> budget.usedBytes() == 0);
        Await.result(client.close());
    }

    @Test
    void streams_thatAreNotRead_areResetWhileTheirConnectionServes() throws Exception {
        // Flow control holds the streams back. A reset that waited 250 ms in a full socket would cut it.
        int port = mount(new HttpServerOptions());
        HttpClient client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setInitialSettings(new Http2Settings().setInitialWindowSize(64 << 10))
                .setHttp2ConnectionWindowSize(64 << 20));
        peers.add(client::close);
        Set<Object> connections = ConcurrentHashMap.newKeySet();
        AtomicInteger resets = new AtomicInteger();

        crowd(() -> assertThat(Await.result(client.request(HttpMethod.GET, port, "127.0.0.1", "/v1/locks/large")
                                .compose(request -> request.send().onSuccess(response -> {
                                    connections.add(request.connection());
                                    response.pause().exceptionHandler(reset -> resets.incrementAndGet());
                                })))
                        .statusCode())
                .isEqualTo(200));
        Buffer huge = Await.result(client.request(HttpMethod.GET, port, "127.0.0.1", "/v1/locks/huge")
                .onSuccess(request -> connections.add(request.connection()))
                .compose(request -> request.send().compose(HttpClientResponse::body)));

        assertThat(huge.length()).isGreaterThan(HUGE_DOCUMENT.length());
        Await.until("reset", () -> resets.get() >= closed.get());
        assertThat(connections).hasSize(1);
    }

    /** Adds slow readers one by one, until the budget has closed many. */
    private void crowd(SlowReader reader) throws Exception {
        int readers = 0;
        while (closed.get() < CROWD) {
            long before = reads();
            reader.begin();
            Await.until("served", () -> reads() > before);
            Await.until("within the budget", () -> budget.usedBytes() <= BUDGET);
            assertThat(++readers).as("slow readers until enough are closed").isLessThan(50);
        }
    }

    /**
     * Waits until the gateway reads no more requests of the crowd. A slow reader that begins after the
     * prompt one would count as the prompter of the two.
     */
    private void awaitSettled(RawPeer prompt) throws IOException {
        long before;
        do {
            before = reads();
            // The event loop may answer the first ping before it turns to the other sockets.
            for (int round = 0; round < 2; round++) {
                prompt.sendFrame(true, RawPeer.PING, new byte[0]);
                int opcode = prompt.readFrame().opcode();
                while (opcode == RawPeer.TEXT) { // The greeting.
                    opcode = prompt.readFrame().opcode();
                }
                assertThat(opcode).isEqualTo(RawPeer.PONG);
            }
        } while (reads() > before);
    }

    private long reads() {
        return operations.calls.stream().filter("lock.get"::equals).count();
    }

    /** A session releases its leases with {@code onClose: release} only if the client closed it. */
    private void assertSessionsKeepTheirLeases() throws InterruptedException {
        Await.until("sessions closed", () -> operations.closes().size() >= closed.get());
        assertThat(operations.closes()).containsOnly(Close.BY_SERVER);
    }

    private static HttpServerOptions withSmallSendBuffer() {
        return new HttpServerOptions().setSendBufferSize(16 << 10);
    }

    /** Serves the router on a new event loop. */
    private int mount(HttpServerOptions options) throws Exception {
        AtomicInteger port = new AtomicInteger();
        String _ = Await.result(vertx.deployVerticle(context -> vertx.createHttpServer(options)
                .requestHandler(gateways.router())
                .listen(0, "127.0.0.1")
                .onSuccess(server -> port.set(server.actualPort()))));
        return port.get();
    }

    private RawPeer socket(String path) throws Exception {
        int before = operations.sessions.size();
        RawPeer peer = peer();
        assertThat(peer.upgradeAt(path, gateways.actualPort()).status()).isEqualTo(101);
        Await.until("opened", () -> operations.sessions.size() > before);
        return peer;
    }

    private RawPeer peer() throws IOException {
        return peer(gateways.actualPort());
    }

    private RawPeer peer(int port) throws IOException {
        RawPeer peer = new RawPeer(port);
        peers.add(peer::reset);
        return peer;
    }

    private static void send(RawPeer peer, String path, String lock) throws IOException {
        peer.sendFrame(true, RawPeer.TEXT, get(path, lock).getBytes(UTF_8));
    }

    private static String get(String path, String lock) {
        JsonObject request = JsonObject.of("op", "lock.get", "args", JsonObject.of("lock", lock));
        if (path.equals("/v1/ws")) {
            return request.put("id", 1).encode();
        }
        String message = JsonObject.of("type", "send", "address", "carabiner", "replyAddress", "r", "body", request)
                .encode();
        return path.equals("/eventbus/websocket")
                ? message
                : JsonArray.of(message).encode();
    }
}
