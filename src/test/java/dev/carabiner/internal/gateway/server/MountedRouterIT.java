package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Identity;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.PrefixProxy;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.TrustedProxies;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mounts the gateways of a member without a port in the server of an application. */
@ExtendWith(VertxExtension.class)
class MountedRouterIT {
    private static final String MOUNT = "/coordination";

    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private Gateways gateways;
    private Router application;
    private HttpServer server;
    private int port;
    /** Kept here, because Vert.x closes the pool of a client that is not referenced any more. */
    private final List<HttpClient> clients = new ArrayList<>();

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        application = Router.router(vertx);
        open(OptionalInt.empty(), false);
        server = Await.result(
                vertx.createHttpServer().requestHandler(application).listen(0, "127.0.0.1"));
        port = server.actualPort();
    }

    private void open(OptionalInt rate, boolean insecure, String... origins) throws Exception {
        GatewaySecurity guard = new GatewaySecurity(
                List.of("app.example.org"),
                List.of(origins),
                Optional.empty(),
                new TrustedProxies(List.of("127.0.0.0/8", "10.0.0.0/8")),
                insecure);
        gateways = ScriptedGateways.open(
                vertx,
                operations,
                TestGatewaySettings.withoutPort(TestGatewaySettings.withRate(
                        TestGatewaySettings.withGuard(
                                TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 4096, 100), guard),
                        rate)));
    }

    private void mount() {
        application.route(MOUNT + "/*").subRouter(gateways.router());
    }

    /** The application believes the header {@code User}, and lets each user write locks. */
    private void mountWithUsers() {
        application.route(MOUNT + "/*").subRouter(gateways.router(MountedRouterIT::user));
    }

    private static Optional<Identity> user(RoutingContext context) {
        return Optional.ofNullable(context.request().getHeader("User"))
                .map(name -> Identity.of(name, "lock:write").until(Instant.now().plusSeconds(60)));
    }

    @Test
    void everything_isServedBelowThePath() throws IOException {
        mount();

        assertThat(post("/v1/locks/a%2Fb/acquire").json().getJsonObject("args").getString("lock"))
                .isEqualTo("a/b");
        assertThat(get("/").body()).contains("dashboard/main.js");
        assertThat(get("/dashboard/main.js").status()).isEqualTo(200);
        assertThat(get("/health/ready").status()).isEqualTo(200);
        assertThat(get("/openapi.yaml").body()).contains("\nservers: [{url: /coordination}]\n");
        assertThat(get("/nothing").errorCode()).isEqualTo("not_found");
        assertThat(RawPeer.request(port, "GET", "/v1/ring").status()).isEqualTo(404);
    }

    @Test
    void page_withoutItsSlash_isRedirected() throws IOException {
        mount();

        Response answer = RawPeer.request(port, "GET", MOUNT);

        assertThat(answer.status()).isEqualTo(308);
        assertThat(answer.header("Location")).isEqualTo("/coordination/");
    }

    @ParameterizedTest
    @CsvSource({
        "/coordination/v1/locks/x/%2E%2E/y/acquire, 404",
        "/coordination/v1/locks/y//acquire, 404",
        "/coordination/v1/locks/%2E%2E/acquire, 400",
        "/coordination/v1/locks/%FF/acquire, 400",
        "/x/../coordination/v1/locks/y/acquire, 404",
        "//coordination/v1/locks/y/acquire, 404",
        "/%63oordination/v1/locks/y/acquire, 404",
        "/coordination/../coordination/v1/locks/y/acquire, 404"
    })
    void name_thatTheRouterOfTheApplicationHasChanged_takesNoLock(String target, int status) throws IOException {
        mount();

        assertThat(RawPeer.request(port, "POST", target).status()).isEqualTo(status);
        assertThat(operations.calls).isEmpty();
    }

    @Test
    void socketsAndBridge_workBelowThePath() throws Exception {
        mount();
        try (RawPeer peer = new RawPeer(port);
                RawPeer bridge = new RawPeer(port)) {
            assertThat(peer.upgradeAt(MOUNT + "/v1/ws", port).status()).isEqualTo(101);
            peer.sendText("{\"id\":1,\"op\":\"ring.owner\",\"args\":{\"key\":\"k\"}}");
            assertThat(peer.readJson().getBoolean("ok")).isTrue();
            assertThat(bridge.upgradeAt(MOUNT + "/eventbus/websocket", port).status())
                    .isEqualTo(101);
        }
        Await.until("closed", () -> operations.closes().size() == 2);
        assertThat(operations.closes()).containsOnly(Close.BY_CLIENT);
    }

    @Test
    void compression_thatTheServerOffers_isNotUsed() throws IOException {
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            Response answer = peer.upgradeAt(MOUNT + "/v1/ws", port, "Sec-WebSocket-Extensions: permessage-deflate");

            assertThat(answer.status()).isEqualTo(101);
            assertThat(answer.header("Sec-WebSocket-Extensions")).isEmpty();
        }
    }

    @Test
    void socket_whoseServerTheApplicationCloses_wasNotClosedByItsClient() throws Exception {
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgradeAt(MOUNT + "/v1/ws", port).status()).isEqualTo(101);
            Await.result(vertx.close());
            assertThat(operations.closes()).containsExactly(Close.BY_SERVER);
        }
    }

    @Test
    void socket_whoseServerAloneIsClosed_wasNotClosedByItsClient() throws Exception {
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgradeAt(MOUNT + "/v1/ws", port).status()).isEqualTo(101);
            Future<Void> closed = server.close();

            assertThat(peer.readCloseCode()).isEqualTo(1001);
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x03, (byte) 0xE9});
            Await.result(closed);
        }
        Await.until("closed", () -> !operations.closes().isEmpty());
        assertThat(operations.closes()).containsExactly(Close.BY_SERVER);
    }

    @Test
    void handshake_readByAnotherHandler_isRefused() throws Exception {
        application.route().handler(BodyHandler.create(false));
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            Response refused = peer.upgradeAt(MOUNT + "/v1/ws", port, "Content-Length: 0");

            assertThat(refused.errorMessage()).startsWith("handshake: read by another handler");
        }
    }

    @Test
    void request_pausedByAnotherHandler_isServed() throws Exception {
        application.route().handler(context -> {
            context.request().pause();
            vertx.runOnContext(later -> context.next());
        });
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            for (String path : List.of("/v1/ring", "/health/live", "/nothing", "/v1/ring")) {
                peer.sendRequest("GET", MOUNT + path, "", "Host: localhost");
                assertThat(peer.readResponse(false).status()).isIn(200, 404);
            }
            assertThat(peer.upgradeAt(MOUNT + "/v1/ws", port).status()).isEqualTo(101);
        }
        assertThat(sendBody("{\"ttl\":500}", "application/json")
                        .json()
                        .getJsonObject("args")
                        .getInteger("ttl"))
                .isEqualTo(500);
    }

    @Test
    void wait_endsWhenItsClientDisconnects() throws Exception {
        mount();
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", MOUNT + "/v1/locks/a/acquire", "{\"wait\":60000}", "Host: localhost");
            Await.until("waiting", () -> operations.parked.containsKey("a"));
        }
        Await.until("ended", () -> operations.closes().equals(List.of(Close.BY_CLIENT)));
    }

    @Test
    void body_readByAnotherHandler_isUsed() throws IOException {
        application.route().handler(BodyHandler.create(false));
        mount();

        // Plain curl -d sends this type.
        Response answer = sendBody("{\"ttl\":500}", "application/x-www-form-urlencoded");
        Response lost = sendBody("--x--\r\n", "multipart/form-data; boundary=x");

        assertThat(answer.json().getJsonObject("args").getInteger("ttl")).isEqualTo(500);
        assertThat(lost.errorMessage()).startsWith("body: read by another handler");
        assertThat(get("/v1/ring").status()).isEqualTo(200);
    }

    private Response sendBody(String body, String type) throws IOException {
        return RawPeer.request(
                port, "POST", MOUNT + "/v1/locks/a/acquire", body, "Host: localhost", "Content-Type: " + type);
    }

    @Test
    void user_ofTheApplication_isTheSubject() throws Exception {
        mountWithUsers();

        assertThat(post("/v1/locks/a/acquire").errorCode()).isEqualTo("unauthenticated");
        assertThat(post("/v1/locks/a/acquire", "User: alice").status()).isEqualTo(200);
        assertThat(operations.lastSession().callers.get(0).subject()).isEqualTo("alice");
        assertThat(operations.lastSession().callers.get(0).scopes()).hasToString("lock:write");
        assertThat(post("/v1/locks/a/acquire", "User: member:node-1").errorCode())
                .isEqualTo("unauthenticated");
        assertThat(get("/health/live").status()).isEqualTo(200);
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgradeAt(MOUNT + "/v1/ws", port, "User: bob").status())
                    .isEqualTo(101);
            Await.until(
                    "opened",
                    () -> operations.lastSession().callers.get(0).subject().equals("bob"));
            peer.sendText("{\"id\":1,\"op\":\"auth\",\"args\":{\"token\":\"anything\"}}");
            assertThat(peer.readJson().getJsonObject("result")).isEmpty();
            assertThat(operations.lastSession().callers).hasSize(1);
        }
    }

    @Test
    void client_elsewhere_isRefusedWhileEverybodyMayDoEverything() throws Exception {
        mount();

        assertThat(forwarded("127.0.0.1")).isEqualTo(200);
        assertThat(forwarded("198.51.100.7")).isEqualTo(403);
        assertThat(get("/v1/ring", "X-Forwarded-For: 198.51.100.7").errorMessage())
                .startsWith("auth.mode: none (expected for clients on other hosts");
        assertThat(get("/health/live", "X-Forwarded-For: 198.51.100.7").status())
                .isEqualTo(200);
    }

    @Test
    void page_ofAnyOrigin_mayNotActAsAUserOfTheApplication() throws Exception {
        open(OptionalInt.empty(), false, "*", "https://named.example.org");
        mountWithUsers();

        Response stranger = get("/v1/ring", "User: alice", "Origin: https://evil.example.org");
        Response named = get("/v1/ring", "User: alice", "Origin: https://named.example.org");

        assertThat(stranger.status()).isEqualTo(403);
        assertThat(stranger.header("Access-Control-Allow-Origin")).isEmpty();
        assertThat(named.status()).isEqualTo(200);
        assertThat(named.header("Access-Control-Allow-Origin")).isEqualTo("https://named.example.org");
    }

    @Test
    void proxy_trusted_namesHostPrefixAndClient() throws Exception {
        open(OptionalInt.empty(), true);
        mount();
        PrefixProxy proxy = Await.result(PrefixProxy.start(vertx, "/tools", "198.51.100.7", port));

        Response contract = RawPeer.request(
                proxy.port(),
                "GET",
                "/tools/coordination/openapi.yaml",
                "",
                "Host: app.example.org",
                "Origin: https://app.example.org");
        Response page = RawPeer.request(proxy.port(), "GET", "/tools/coordination", "", "Host: app.example.org");
        Response stranger =
                RawPeer.request(proxy.port(), "GET", "/tools/coordination/v1/ring", "", "Host: evil.example.org");
        Response clearText = RawPeer.request(
                proxy.port(),
                "GET",
                "/tools/coordination/v1/ring",
                "",
                "Host: app.example.org",
                "Origin: http://app.example.org");

        assertThat(contract.body()).contains("\nservers: [{url: /tools/coordination}]\n");
        assertThat(page.header("Location")).isEqualTo("/tools/coordination/");
        assertThat(stranger.status()).isEqualTo(403);
        assertThat(clearText.status()).isEqualTo(403);
        try (RawPeer peer = new RawPeer(proxy.port())) {
            assertThat(peer.upgradeAt("/tools/coordination/v1/ws", port, "Host: app.example.org")
                            .status())
                    .isEqualTo(101);
            Await.until("opened", () -> !operations.sessions.isEmpty());
            assertThat(operations.lastSession().callers.get(0).from()).startsWith("ws 198.51.100.7 through 127.0.0.1:");
        }
    }

    @Test
    void rate_behindAProxy_countsByTheForwardedAddress() throws Exception {
        open(OptionalInt.of(1), true);
        mount();

        assertThat(forwarded("198.51.100.1")).isEqualTo(200);
        assertThat(forwarded("198.51.100.2")).isEqualTo(200);
        assertThat(forwarded("198.51.100.2")).isEqualTo(429);
        // What the client itself has written stands to the left, and counts for nothing.
        assertThat(forwarded("203.0.113.9, 198.51.100.2, 10.0.0.4")).isEqualTo(429);
    }

    @Test
    void rate_ofUsers_countsBySubject() throws Exception {
        open(OptionalInt.of(1), false);
        mountWithUsers();

        assertThat(get("/v1/ring", "User: alice").status()).isEqualTo(200);
        assertThat(get("/v1/ring", "User: alice", "X-Forwarded-For: 198.51.100.1")
                        .status())
                .isEqualTo(429);
        assertThat(get("/v1/ring", "User: bob").status()).isEqualTo(200);
        // Requests of no user count by address.
        assertThat(get("/v1/ring").status()).isEqualTo(401);
        assertThat(get("/v1/ring").status()).isEqualTo(429);
    }

    private int forwarded(String chain) throws IOException {
        return get("/v1/ring", "X-Forwarded-For: " + chain).status();
    }

    @Test
    void http2_isServedToo() throws Exception {
        mount();

        HttpClientResponse answer = Await.result(http2().compose(HttpClientRequest::send));

        assertThat(answer.version()).isEqualTo(HttpVersion.HTTP_2);
        assertThat(answer.statusCode()).isEqualTo(200);
    }

    @Test
    void http2_formWithoutALength_isNoRequestWithoutArguments() throws Exception {
        application.route().handler(BodyHandler.create(false));
        mount();

        HttpClientResponse lost = Await.result(http2().compose(request -> {
            request.putHeader("Content-Type", "multipart/form-data; boundary=x");
            return request.write("--x--\r\n").compose(written -> request.end()).compose(sent -> request.response());
        }));

        assertThat(lost.statusCode()).isEqualTo(400);
        assertThat(operations.calls).isEmpty();
    }

    @Test
    void http2_bodyThatWasAnnouncedButNeverCame_isNoRequestWithoutArguments() throws Exception {
        mount();

        HttpClientResponse lost = Await.result(http2().compose(request -> {
            request.putHeader("Expect", "100-continue").setChunked(true);
            return request.writeHead().compose(written -> request.end()).compose(sent -> request.response());
        }));

        assertThat(lost.statusCode()).isEqualTo(400);
        assertThat(operations.calls).isEmpty();
    }

    @Test
    void body_tooLarge_isRefusedInOurFormDespiteAnErrorPage() throws IOException {
        application
                .route()
                .failureHandler(context -> context.response().setStatusCode(500).end("error page"));
        mount();

        assertThat(post("/v1/locks/a/acquire", "Content-Length: 999999999").errorCode())
                .isEqualTo("too_large");
    }

    @Test
    void headers_beyondTheSetting_areRefusedInBothVersionsOfHttp() throws Exception {
        HttpServerOptions roomy = new HttpServerOptions().setMaxHeaderSize(1 << 20);
        roomy.getInitialSettings().setMaxHeaderListSize(1 << 20);
        port = Await.result(vertx.createHttpServer(roomy)
                        .requestHandler(application)
                        .listen(0, "127.0.0.1"))
                .actualPort();
        mount();

        for (Map.Entry<Integer, Integer> statusOfSize :
                Map.of(32_000, 200, 33_000, 413).entrySet()) {
            String value = "x".repeat(statusOfSize.getKey());
            HttpClientResponse second = Await.result(
                    http2().compose(request -> request.putHeader("x", value).send()));

            assertThat(second.statusCode()).isEqualTo(statusOfSize.getValue());
            assertThat(second.getHeader("Content-Type")).isEqualTo("application/json");
            assertThat(get("/v1/ring", "X: " + value).status()).isEqualTo(statusOfSize.getValue());
        }
    }

    private Future<HttpClientRequest> http2() {
        HttpClient client = vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
        clients.add(client);
        return client.request(HttpMethod.POST, port, "127.0.0.1", MOUNT + "/v1/locks/a/acquire");
    }

    @Test
    void member_closed_refusesOperations() throws Exception {
        mount();
        assertThat(post("/v1/locks/a/acquire").status()).isEqualTo(200);

        Await.result(gateways.close());

        assertThat(post("/v1/locks/a/acquire").errorCode()).isEqualTo("unavailable");
    }

    private Response get(String path, String... headers) throws IOException {
        return send("GET", path, headers);
    }

    private Response post(String path, String... headers) throws IOException {
        return send("POST", path, headers);
    }

    private Response send(String method, String path, String... headers) throws IOException {
        String[] all = java.util.Arrays.copyOf(headers, headers.length + 1);
        all[headers.length] = "Host: localhost:" + port;
        return RawPeer.request(port, method, MOUNT + path, "", all);
    }
}
