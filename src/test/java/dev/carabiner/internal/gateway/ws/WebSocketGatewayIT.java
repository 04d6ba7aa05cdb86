package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Frame;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
@Tag("core")
class WebSocketGatewayIT {
    private static final int FRAME = 4096;
    private static final SocketTimeouts PATIENT = SocketTimeouts.DEFAULT;

    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private Gateways gateways;
    private int port;

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        open(PATIENT);
    }

    private void open(SocketTimeouts times) throws Exception {
        gateways = ScriptedGateways.open(
                vertx, operations, TestGatewaySettings.of("127.0.0.1", 0, 1, FRAME, 65_536, 100), times);
        port = gateways.actualPort();
    }

    private void reopen(SocketTimeouts times) throws Exception {
        Await.result(gateways.close());
        operations.sessions.clear();
        open(times);
    }

    @Test
    void requests_pipelined_areAnsweredAsTheyAreReady() throws Exception {
        BlockingQueue<JsonObject> answers = new LinkedBlockingQueue<>();
        // Keep the client until the end: when it is garbage-collected, its sockets are closed.
        WebSocketClient client = vertx.createWebSocketClient();
        WebSocket socket = Await.result(client.connect(
                new WebSocketConnectOptions().setHost("localhost").setPort(port).setURI("/v1/ws")));
        socket.textMessageHandler(text -> answers.add(new JsonObject(text)));

        Await.result(socket.writeTextMessage(request("1", "lock.acquire", "{'lock':'a','wait':60000}")));
        Await.result(socket.writeTextMessage(request("2", "lock.acquire", "{'lock':'b','wait':60000}")));
        Await.result(socket.writeTextMessage(request("'three'", "ring.get", "{}")));
        assertThat(next(answers).getString("id")).isEqualTo("three");

        operations.waitFor("b").complete(new JsonObject().put("token", 2));
        assertThat(next(answers)).isEqualTo(new JsonObject("{\"id\":2,\"ok\":true,\"result\":{\"token\":2}}"));
        operations.waitFor("a").complete(new JsonObject().put("token", 1));
        assertThat(next(answers)).isEqualTo(new JsonObject("{\"id\":1,\"ok\":true,\"result\":{\"token\":1}}"));
        Await.result(socket.close());
        Await.result(client.close());
        Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_CLIENT)));
    }

    @Test
    void handshake_withOurSubprotocol_isGreetedAndWelcomed() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            Response response = peer.upgrade(port, "Sec-WebSocket-Protocol: chat, carabiner.v1");

            assertThat(response.status()).isEqualTo(101);
            assertThat(response.header("Sec-WebSocket-Protocol")).isEqualTo("carabiner.v1");
            assertThat(peer.readJson())
                    .isEqualTo(new JsonObject(
                            "{\"event\":\"hello\",\"data\":{\"frame\":4096,\"ping\":20000,\"authenticated\":true}}"));
            assertThat(peer.readJson())
                    .isEqualTo(new JsonObject().put("event", "welcome").put("data", ScriptedOperations.welcomeOf("a")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"X: y", "Sec-WebSocket-Protocol: carabiner.v2"})
    void handshake_withoutOurSubprotocol_isToldNothing(String header) throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            Response response = peer.upgrade(port, header);
            peer.sendText(request("1", "ping", "{'a':[1]}"));

            assertThat(String.join("\n", response.headers())).doesNotContainIgnoringCase("protocol");
            assertThat(peer.readJson()).isEqualTo(new JsonObject("{\"id\":1,\"ok\":true,\"result\":{\"a\":[1]}}"));
        }
    }

    @Test
    void handshake_whileTheMemberJoins_isWelcomedLater() throws Exception {
        operations.welcome = Optional.empty();
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Sec-WebSocket-Protocol: carabiner.v1")
                            .status())
                    .isEqualTo(101);
            assertThat(peer.readJson().getString("event")).isEqualTo("hello");
            peer.sendText(request("1", "ping", "{}"));
            assertThat(peer.readJson().getInteger("id")).isEqualTo(1);

            operations.welcome = Optional.of(ScriptedOperations.welcomeOf("b"));
            assertThat(peer.readJson().getJsonObject("data").getString("member"))
                    .isEqualTo("b");
        }
    }

    @Test
    void ping_ofASilentPage_isAnEventToo() throws Exception {
        reopen(new SocketTimeouts(
                Duration.ofMillis(50), Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(5)));
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Sec-WebSocket-Protocol: carabiner.v1")
                            .status())
                    .isEqualTo(101);
            assertThat(peer.readJson().getString("event")).isEqualTo("hello");
            assertThat(peer.readJson().getString("event")).isEqualTo("welcome");
            assertThat(peer.readJson()).isEqualTo(new JsonObject("{\"event\":\"ping\",\"data\":{}}"));
        }
    }

    @Test
    void handshake_ofAStrangersPage_isForbidden() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            Response response = peer.upgrade(port, "Origin: http://evil.example");
            assertThat(response.status()).isEqualTo(403);
            assertThat(response.errorCode()).isEqualTo("forbidden");
        }
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Host: evil.example:" + port, "Origin: http://evil.example:" + port)
                            .status())
                    .isEqualTo(403);
        }
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Origin: http://127.0.0.1:" + port).status())
                    .isEqualTo(101);
        }
    }

    @Test
    void handshake_none_isBadRequest() throws Exception {
        assertThat(RawPeer.request(port, "GET", "/v1/ws").errorMessage())
                .isEqualTo("Upgrade: not a WebSocket handshake (expected: websocket)");
        assertThat(RawPeer.request(
                                port,
                                "GET",
                                "/v1/ws",
                                "",
                                "Host: localhost",
                                "Upgrade: websocket",
                                "Connection: Upgrade")
                        .errorCode())
                .isEqualTo("bad_request");
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest(
                    "GET",
                    "/v1/ws",
                    "",
                    "Host: localhost",
                    "Upgrade: websocket",
                    "Connection: keep-alive",
                    "Sec-WebSocket-Version: 13",
                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
            assertThat(peer.readResponse(false).errorMessage())
                    .isEqualTo(
                            "handshake: not understood (expected: Connection: Upgrade, and a Sec-WebSocket-Key of 16 bytes in base64)");
        }
    }

    @Test
    void handshake_ofAnotherVersion_isToldOurs() throws Exception {
        RawPeer.Response refused = RawPeer.request(
                port,
                "GET",
                "/v1/ws",
                "",
                "Host: localhost",
                "Upgrade: websocket",
                "Connection: Upgrade",
                "Sec-WebSocket-Version: 8",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.header("Sec-WebSocket-Version")).isEqualTo("13");
        assertThat(refused.errorMessage()).isEqualTo("Sec-WebSocket-Version: 8 (expected: 13)");
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void failure_ofEveryCode_hasItsForm(ErrorCode code) throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText(request("7", "lock.get", "{'lock':'fail " + code.label() + "'}"));

            assertThat(peer.readJson())
                    .isEqualTo(new JsonObject()
                            .put("id", 7)
                            .put("ok", false)
                            .put(
                                    "error",
                                    new JsonObject()
                                            .put("code", code.label())
                                            .put("message", "because the test says so")
                                            .put("details", new JsonObject().put("waiting", 3))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "bug", "no json"})
    void failure_ofABug_saysNothingOfIt(String lock) throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText(request("7", "lock.get", "{'lock':'" + lock + "'}"));
            JsonObject answer = peer.readJson();

            assertThat(answer.getJsonObject("error").getString("code")).isEqualTo("internal");
            assertThat(answer.encode()).doesNotContain("secret", "Exception");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '§',
            quoteCharacter = '`',
            value = {
                "<nonsense> § null § frame: not JSON at line 1, column 1 (expected: a JSON object)",
                "{ § null § frame: not JSON at line 1, column 2 (expected: a JSON object)",
                "[] § null § frame: an array (expected: a JSON object)",
                "null § null § frame: null (expected: a JSON object)",
                "{} § null § op: null (expected: the name of an operation)",
                "{'id':[1],'op':'ring.get'} § null § id: an array (expected: a string or a number of at most 64 characters)",
                "{'id':5} § 5 § op: null (expected: the name of an operation)",
                "{'id':5,'op':'ring.get','x':1} § 5 § x: unknown field (expected: id, op, args)",
                "{'id':5,'op':'auth','args':{'user':'x'}} § 5 § user: unknown field (expected: token)",
                "{'id':5,'op':'lock.get','args':{'lock':'..'}} § 5 § lock: .. (expected: any name but . and ..)"
            })
    void frame_malformed_isAnsweredAndTheSocketLivesOn(String frame, String id, String message) throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText(frame.replace('\'', '"'));
            JsonObject answer = peer.readJson();

            assertThat(String.valueOf(answer.getValue("id"))).isEqualTo(id);
            assertThat(answer.getBoolean("ok")).isFalse();
            assertThat(answer.getJsonObject("error").getString("code")).isEqualTo("bad_request");
            assertThat(answer.getJsonObject("error").getString("message")).isEqualTo(message);
            assertAlive(peer);
        }
    }

    @Test
    void frame_nestedDeepOrWithHugeNumbers_isBadRequest() throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText("[".repeat(FRAME));
            peer.sendText("{\"a\":".repeat(600) + "1" + "}".repeat(600));
            peer.sendText("{\"id\":1" + "0".repeat(2000) + ",\"op\":\"ring.get\"}");
            peer.sendText("{\"id\":1e" + "9".repeat(500) + ",\"op\":\"ring.get\"}");
            peer.sendText("{\"id\":9,\"op\":\"lock.acquire\",\"args\":{\"lock\":\"a\",\"ttl\":1e400}}");
            for (int i = 0; i < 5; i++) {
                assertThat(peer.readJson().getJsonObject("error").getString("code"))
                        .isEqualTo("bad_request");
            }
            assertAlive(peer);
        }
    }

    @Test
    void frame_inFragments_isPutTogether() throws Exception {
        try (RawPeer peer = connected()) {
            byte[] text = request("1", "lock.get", "{'lock':'ü'}").getBytes(StandardCharsets.UTF_8);
            int cut = text.length - 5; // This is between the two bytes of ü.
            peer.sendFrame(false, RawPeer.TEXT, java.util.Arrays.copyOf(text, cut));
            peer.sendFrame(true, RawPeer.PING, new byte[0]);
            peer.sendFrame(true, RawPeer.CONTINUATION, java.util.Arrays.copyOfRange(text, cut, text.length));

            assertThat(peer.readFrame().opcode()).isEqualTo(RawPeer.PONG);
            assertThat(peer.readJson()
                            .getJsonObject("result")
                            .getJsonObject("args")
                            .getString("lock"))
                    .isEqualTo("ü");
        }
    }

    @Test
    void frame_unacceptable_closesWithItsCode() throws Exception {
        assertThat(closeCodeAfter(RawPeer.BINARY, "{}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(1003);
        assertThat(closeCodeAfter(RawPeer.TEXT, new byte[] {'"', (byte) 0xC3, '"'}))
                .isEqualTo(1007);
        assertThat(closeCodeAfter(RawPeer.TEXT, " ".repeat(FRAME + 1).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(1009);
        assertThat(closeCodeAfter(RawPeer.CONTINUATION, new byte[] {'x'})).isEqualTo(1002);
        Await.until(
                "all ended by the server",
                () -> operations
                        .closes()
                        .equals(List.of(Close.BY_SERVER, Close.BY_SERVER, Close.BY_SERVER, Close.BY_SERVER)));
    }

    @Test
    void frame_tooLongInFragments_closesWith1009() throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendFrame(false, RawPeer.TEXT, new byte[FRAME / 2]);
            peer.sendFrame(false, RawPeer.CONTINUATION, new byte[FRAME / 2]);
            peer.sendFrame(false, RawPeer.CONTINUATION, new byte[1]);

            assertThat(peer.readCloseCode()).isEqualTo(1009);
        }
    }

    @Test
    void auth_withNoneRequired_isAccepted() throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText("{\"op\":\"auth\",\"args\":{\"token\":\"t\"}}");
            assertThat(peer.readJson()).isEqualTo(new JsonObject("{\"id\":null,\"ok\":true,\"result\":{}}"));
            peer.sendText(request("'a'", "auth", "{'token':'t'}"));
            assertThat(peer.readJson()).isEqualTo(new JsonObject("{\"id\":\"a\",\"ok\":true,\"result\":{}}"));
        }
    }

    @Test
    void events_arePushed() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            // Send the event from another thread, as the service may do.
            JsonObject loss = new JsonObject()
                    .put("lock", "a")
                    .put("leaseId", "b")
                    .put("token", 7)
                    .put("reason", "broken");
            operations.lastSession().events.accept("lock.lost", loss);

            assertThat(peer.readJson())
                    .isEqualTo(new JsonObject().put("event", "lock.lost").put("data", loss));
        }
    }

    @Test
    void close_ofAClientThatGoesOnElsewhere_isNotByTheClient() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x0F, (byte) 0xA0}); // 4000

            assertThat(peer.readCloseCode()).isEqualTo(4000);
            Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_SERVER)));
        }
    }

    @Test
    void close_frameOfTheClient_isByTheClientAndEndsItsWaits() throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendText(request("1", "lock.acquire", "{'lock':'a','wait':60000}"));
            Await.until("parked", () -> operations.parked.containsKey("a"));
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x03, (byte) 0xE8});

            assertThat(peer.readCloseCode()).isEqualTo(1000);
            Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_CLIENT)));
            assertThat(operations.waitFor("a").future().failed()).isTrue();
        }
    }

    @Test
    void close_endOfStream_isByTheClient() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
        }
        Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_CLIENT)));
    }

    @Test
    void close_endOfStreamWithAnswersOnTheWay_isByTheClient() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            peer.sendText(request("1", "lock.acquire", "{'lock':'a','wait':60000}"));
            Await.until("parked", () -> operations.parked.containsKey("a"));
            peer.socket.shutdownOutput();
            Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_CLIENT)));
        }
    }

    @Test
    void close_reset_isByTheServer() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            peer.reset();
        }
        Await.until("closed", () -> operations.lastSession().closes.equals(List.of(Close.BY_SERVER)));
    }

    @Test
    void stop_closesWith1001AsByTheServer() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            ScriptedOperations.Scripted session = operations.lastSession();
            io.vertx.core.Future<Void> closed = gateways.close();

            assertThat(peer.readCloseCode()).isEqualTo(1001);
            assertThat(session.closes).containsExactly(Close.BY_SERVER);
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x03, (byte) 0xE9});
            Await.result(closed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 1", "Content-Length: 99999", "Transfer-Encoding: chunked"})
    void handshake_withABody_isRefusedBeforeTheBodyArrives(String header) throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, header).errorMessage())
                    .isEqualTo("handshake: with a body (expected: one without)");
        }
    }

    @Test
    void stop_ofTheWholeVertx_isByTheServerToo() throws Exception {
        try (RawPeer peer = connected()) {
            assertAlive(peer);
            ScriptedOperations.Scripted session = operations.lastSession();
            io.vertx.core.Future<Void> closed = vertx.close();

            assertThat(peer.readCloseCode()).isEqualTo(1001);
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x03, (byte) 0xE9});
            Await.result(closed);
            assertThat(session.closes).containsExactly(Close.BY_SERVER);
        }
    }

    @Test
    @Tag("slow")
    void peer_answeringPings_isKept() throws Exception {
        reopen(new SocketTimeouts(
                Duration.ofMillis(300), Duration.ofSeconds(6), Duration.ofSeconds(10), Duration.ofSeconds(1)));
        try (RawPeer peer = connected()) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(8);
            while (System.nanoTime() - end < 0) {
                Frame frame = peer.readFrame();
                assertThat(frame.opcode()).isEqualTo(RawPeer.PING);
                peer.sendFrame(true, RawPeer.PONG, frame.payload().getBytes());
            }
            assertAlive(peer);
        }
    }

    @Test
    void peer_silent_isAskedAndThenClosedAsByTheServer() throws Exception {
        // The peer already counts as silent at the first check, at least a second after it
        // has connected.
        reopen(new SocketTimeouts(
                Duration.ofMillis(300), Duration.ofMillis(400), Duration.ofSeconds(10), Duration.ofSeconds(1)));
        try (RawPeer peer = connected()) {
            assertThat(peer.readFrame().opcode()).isEqualTo(RawPeer.PING);
            assertThat(peer.readCloseCode()).isEqualTo(1011);
            assertThat(operations.lastSession().closes).containsExactly(Close.BY_SERVER);
            assertThat(peer.isClosedByPeer()).isTrue();
        }
    }

    @Test
    void peer_slowReader_isClosedWith1013AsByTheServer() throws Exception {
        reopen(new SocketTimeouts(
                Duration.ofSeconds(20), Duration.ofSeconds(60), Duration.ofMillis(500), Duration.ofSeconds(30)));
        try (RawPeer peer = connected(8 << 10)) {
            // Twenty megabytes are more than the kernel buffers of both sides hold.
            for (int i = 0; i < 20; i++) {
                peer.sendText(request("" + i, "lock.get", "{'lock':'huge'}"));
            }
            Await.until("given up", () -> operations.lastSession().closes.equals(List.of(Close.BY_SERVER)));

            assertThat(peer.readCloseCode()).isEqualTo(1013);
        }
    }

    @Test
    void peer_slowReader_thatNeverReads_isCut() throws Exception {
        reopen(new SocketTimeouts(
                Duration.ofSeconds(20), Duration.ofSeconds(60), Duration.ofMillis(500), Duration.ofMillis(500)));
        try (RawPeer peer = connected(8 << 10)) {
            for (int i = 0; i < 20; i++) {
                peer.sendText(request("" + i, "lock.get", "{'lock':'huge'}"));
            }
            Await.until("given up", () -> operations.lastSession().closes.equals(List.of(Close.BY_SERVER)));

            // If the connection were not cut, this would wait for the peer for ever.
            Await.result(gateways.close());
            assertThatThrownBy(peer::readToEnd).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void peer_slowReader_ofEvents_isClosedOverTheHardBound() throws Exception {
        try (RawPeer peer = connected(8 << 10)) {
            assertAlive(peer);
            ScriptedOperations.Scripted session = operations.lastSession();
            JsonObject data = new JsonObject().put("text", "x".repeat(100_000));
            Await.until("given up", () -> {
                session.events.accept("lock.changed", data);
                return !session.closes.isEmpty();
            });

            assertThat(session.closes).containsExactly(Close.BY_SERVER);
            assertThat(peer.readCloseCode()).isEqualTo(1013);
        }
    }

    @Test
    void peer_fastEnough_getsMoreThanTheBoundInAll() throws Exception {
        try (RawPeer peer = connected()) {
            for (int i = 0; i < 20; i++) {
                peer.sendText(request("" + i, "lock.get", "{'lock':'huge'}"));
            }
            for (int i = 0; i < 20; i++) {
                StringBuilder text = new StringBuilder();
                while (text.isEmpty() || text.charAt(text.length() - 1) != '}') {
                    Frame frame = peer.readFrame();
                    assertThat(frame.opcode()).isIn(RawPeer.TEXT, RawPeer.CONTINUATION);
                    text.append(frame.text());
                }
                assertThat(new JsonObject(text.toString()).getInteger("id")).isEqualTo(i);
            }
            assertAlive(peer);
        }
    }

    private RawPeer connected() throws Exception {
        return connected(64 << 10);
    }

    private RawPeer connected(int receiveBuffer) throws Exception {
        return ScriptedGateways.connected(operations, port, receiveBuffer);
    }

    private int closeCodeAfter(int opcode, byte[] payload) throws Exception {
        try (RawPeer peer = connected()) {
            peer.sendFrame(true, opcode, payload);
            return peer.readCloseCode();
        }
    }

    private static void assertAlive(RawPeer peer) throws Exception {
        peer.sendText(request("'alive'", "cluster.get", "{}"));
        assertThat(peer.readJson().getString("id")).isEqualTo("alive");
    }

    private static JsonObject next(BlockingQueue<JsonObject> answers) throws InterruptedException {
        JsonObject answer = answers.poll(20, TimeUnit.SECONDS);
        assertThat(answer).isNotNull();
        return answer;
    }

    private static String request(String id, String op, String args) {
        return ("{'id':" + id + ",'op':'" + op + "','args':" + args + "}").replace('\'', '"');
    }
}
