package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
@Tag("core")
class HttpGatewayIT {
    private static final int BODY = 4096;

    private final ScriptedOperations operations = new ScriptedOperations();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private volatile Future<Readiness.Verdict> readiness = Future.succeededFuture(Readiness.Verdict.READY);
    private Vertx vertx;
    private Gateways gateways;
    private int port;

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        vertx.exceptionHandler(uncaught::add);
        gateways = Await.result(Gateways.open(
                vertx,
                operations,
                () -> readiness,
                TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, BODY, 100),
                GatewayInstrumentation.NONE));
        port = gateways.actualPort();
        operations.sessions.clear(); // Forget the session of the event bus.
    }

    static Stream<List<String>> routes() {
        return Stream.of(
                List.of("POST", "/v1/locks/a/acquire", "{'ttl':500}", "lock.acquire", "{'ttl':500,'lock':'a'}"),
                List.of(
                        "GET",
                        "/v1/ring/diff?from=9223372036854775807",
                        "",
                        "ring.diff",
                        "{'from':9223372036854775807}"),
                List.of("POST", "/v1/locks/a/acquire", "", "lock.acquire", "{'lock':'a'}"),
                List.of("POST", "/v1/locks/a/renew", "{'leaseId':'l'}", "lock.renew", "{'leaseId':'l','lock':'a'}"),
                List.of("POST", "/v1/locks/a/release", "{'leaseId':'l'}", "lock.release", "{'leaseId':'l','lock':'a'}"),
                List.of("POST", "/v1/locks/a/cancel", "{'leaseId':'l'}", "lock.cancel", "{'leaseId':'l','lock':'a'}"),
                List.of("POST", "/v1/locks/a/check", "{'token':5}", "lock.check", "{'token':5,'lock':'a'}"),
                List.of("GET", "/v1/locks/a", "", "lock.get", "{'lock':'a'}"),
                List.of("GET", "/v1/locks", "", "lock.list", "{}"),
                List.of(
                        "GET",
                        "/v1/locks?prefix=o%2F&after=o%2F1&count=10",
                        "",
                        "lock.list",
                        "{'prefix':'o/','after':'o/1','count':10}"),
                List.of("GET", "/v1/locks?prefix=7", "", "lock.list", "{'prefix':'7'}"),
                List.of(
                        "DELETE",
                        "/v1/locks/a?reason=stuck+job&leaseId=l",
                        "",
                        "lock.break",
                        "{'reason':'stuck job','leaseId':'l','lock':'a'}"),
                List.of("DELETE", "/v1/locks/a?token=7", "", "lock.break", "{'tokens':[7],'lock':'a'}"),
                List.of("DELETE", "/v1/locks/a?token=7,8", "", "lock.break", "{'tokens':[7,8],'lock':'a'}"),
                List.of("GET", "/v1/ring/owner?key=", "", "ring.owner", "{'key':''}"),
                List.of("GET", "/v1/ring/owner?key=k&replicas=3", "", "ring.owner", "{'key':'k','replicas':3}"),
                List.of("GET", "/v1/ring/diff?from=3&to=9", "", "ring.diff", "{'from':3,'to':9}"),
                List.of("POST", "/v1/members/node%201/drain", "", "members.drain", "{'name':'node 1'}"),
                List.of("POST", "/v1/members/node%201/drain", "{}", "members.drain", "{'name':'node 1'}"),
                List.of("GET", "/v1/cluster", "", "cluster.get", "{}"));
    }

    /** Each row is a request without the line ends, and the status of its answer. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /health/ready HTTP/1.0 | 200", // A load balancer.
                "HEAD /health/ready HTTP/1.0 | 200",
                "OPTIONS / HTTP/1.0 | 204", // HAProxy, if no other probe is set.
                "GET /health/live HTTP/1.1;Host: 10.1.2.3:8080 | 200", // A kubelet.
                "GET /health/ready HTTP/1.1;Host: carabiner.default.svc | 200",
                "GET /health/ready?full=1 HTTP/1.1;Host: [fd00::7]:8080 | 200",
                "GET /metrics HTTP/1.1;Host: 10.1.2.3:8080 | 404", // These gateways have no metrics.
                "GET /health/ready HTTP/1.1 | 400", // RFC 9112, section 3.2.
                "GET /v1/ring HTTP/1.0 | 400",
                "GET /v1/ring HTTP/1.1;Host: 10.1.2.3:8080 | 403",
                "GET /health/../v1/ring HTTP/1.1;Host: evil.example | 403",
                "GET /health/readyv1 HTTP/1.1;Host: evil.example | 403",
                "GET /health%2Fready HTTP/1.1;Host: evil.example | 403",
                "GET http://localhost:8080/v1/ring HTTP/1.1;Host: localhost:8080 | 200",
                "GET HTTP://localhost/health/ready HTTP/1.1;Host: localhost | 200",
                "GET http://localhost HTTP/1.1;Host: localhost | 200",
                "GET http://localhost/v1/ring HTTP/1.1;Host: evil.example | 200", // The target counts.
                "GET http://evil.example/v1/ring HTTP/1.1;Host: localhost | 403",
                "GET http://a@localhost/v1/ring HTTP/1.1;Host: localhost | 400",
                "GET ftp://localhost/v1/ring HTTP/1.1;Host: localhost | 400",
                "OPTIONS * HTTP/1.1;Host: localhost | 204",
                "OPTIONS * HTTP/1.0 | 204",
                "GET * HTTP/1.1;Host: localhost | 400",
                "OPTIONS /v1/ring HTTP/1.1;Host: 10.1.2.3 | 204",
                "OPTIONS /v1/ring HTTP/1.1;Host: localhost;Origin: http://evil.example | 403",
                "CONNECT localhost:443 HTTP/1.1;Host: localhost | 400",
            })
    void request_ofAProbeOrProxy_isUnderstood(String request, int status) throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.send((request.replace(";", "\r\n") + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            Response response = peer.readResponse(request.startsWith("HEAD"));

            assertThat(response.status()).as(response.body()).isEqualTo(status);
            assertThat(response.header("Allow")).matches(allow -> status != 204 || allow.contains("GET"));
        }
    }

    @ParameterizedTest
    @MethodSource("routes")
    void route_reachesItsOperation(List<String> row) throws IOException {
        Response response =
                RawPeer.request(port, row.get(0), row.get(1), row.get(2).replace('\'', '"'), "Host: localhost:" + port);

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.json())
                .isEqualTo(ScriptedOperations.echo(
                        row.get(3), new JsonObject(row.get(4).replace('\'', '"'))));
        // The client did not close the session, so its leases live on.
        assertThat(operations.closes()).containsExactly(Close.BY_SERVER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "/v1/locks/a%2Fb a/b",
                "/v1/locks/a%2F..%2Fb a/../b",
                "/v1/locks/%2Fetc%2Fpasswd /etc/passwd",
                "/v1/locks/a+b a+b",
                "/v1/locks/a%20b a%20b",
                "/v1/locks/100%25 100%",
                "/v1/locks/%252e%252e %2e%2e",
                "/v1/locks/acquire acquire",
                "/v1/locks/%C3%BCbung übung",
                "/v1/locks/übung übung",
                "/v1/locks/%F0%9F%94%92 🔒",
                "/v1/locks/a%3Fb%23c a?b#c",
                "/v1/locks/a;b=c a;b=c",
                "/v1/locks/... ..."
            })
    void name_hostile_isDecodedExactlyOnce(String target, String name) throws IOException {
        Response response = RawPeer.request(port, "GET", target);

        assertThat(response.json().getJsonObject("args").getString("lock")).isEqualTo(name.replace("%20", " "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/locks/%2e%2e",
                "/v1/locks/..",
                "/v1/locks/.",
                "/v1/locks/%00",
                "/v1/locks/%0d%0aX-Evil:1",
                "/v1/locks/%",
                "/v1/locks/%zz",
                "/v1/locks/%C0%AF",
                "/v1/locks/%ED%A0%80",
                "/v1/locks?cuont=5",
                "/v1/locks?count=5&count=6",
                "/v1/locks?count=ten",
                "/v1/locks?count=0",
                "/v1/locks?count=1001",
                "/v1/ring/owner",
                "/v1/ring/diff?from=9223372036854775808",
                "/v1/ring?wait=5",
                "/v1/ring?version=1&wait=300001",
                "/v1/ring?version=one",
                "/v1/locks/a?lock=b",
                "/v1/ring?x"
            })
    void target_malformed_isBadRequest(String target) throws IOException {
        Response response = RawPeer.request(port, "GET", target);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.errorCode()).isEqualTo("bad_request");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1",
                "/v1/",
                "/v2/locks",
                "//v1/locks",
                "/v1//locks",
                "/v1/locks/../members",
                "/v1/./locks",
                "/v1/locks/",
                "/v1/locks/a/",
                "/v1/ws/",
                "/%761/locks",
                "/v1%2Flocks",
                "/V1/locks",
                "/v1/locks/a/b",
                "/v1/members/",
                "/index.html"
            })
    void path_unknown_isNotFound(String target) throws IOException {
        Response response = RawPeer.request(port, "GET", target);

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.errorCode()).isEqualTo("not_found");
        assertThat(operations.sessions).isEmpty();
    }

    /** A router that normalised these paths would take lock {@code y}, or another wrong one. */
    @ParameterizedTest
    @CsvSource({
        "/v1/locks/x/%2E%2E/y/acquire, 404",
        "/v1/locks/x/../y/acquire, 404",
        "/v1/locks/./y/acquire, 404",
        "/v1/locks/%2e/acquire, 400",
        "/v1/locks/%2E%2E/acquire, 400",
        "/v1/locks/y//acquire, 404",
        "/v1/locks//acquire, 404",
        "/v1/locks/y/acquire/, 404",
        "/v1/locks/%FF/acquire, 400",
        "/v1/locks/%C3/acquire, 400",
        "/v1/locks/%zz/acquire, 400",
        "/v1/locks/y%/acquire, 400",
        "*, 400",
        "y, 400"
    })
    void name_thatARouterWouldChange_takesNoLockAndLogsNothing(String target, int status) throws IOException {
        Logger router = Logger.getLogger("io.vertx.ext.web.RoutingContext");
        List<String> logged = new CopyOnWriteArrayList<>();
        router.setFilter(line -> !logged.add(line.getMessage()));

        try {
            Response response = RawPeer.request(port, "POST", target);

            assertThat(response.status()).isEqualTo(status);
            assertThat(response.json().containsKey("error")).isTrue();
            assertThat(operations.calls).isEmpty();
            assertThat(logged).isEmpty();
        } finally {
            router.setFilter(null);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST | /v1/locks/a | DELETE, GET, HEAD, OPTIONS",
                "GET | /v1/locks/a/acquire | OPTIONS, POST",
                "PUT | /v1/locks | GET, HEAD, OPTIONS",
                "DELETE | /health/live | GET, HEAD, OPTIONS",
                "POST | /v1/ws | GET, OPTIONS",
                "BREW | /v1/ring | GET, HEAD, OPTIONS"
            })
    void method_other_isRefusedWithAllow(String method, String target, String allow) throws IOException {
        Response response = RawPeer.request(port, method, target);

        assertThat(response.status()).isEqualTo(405);
        assertThat(response.errorCode()).isEqualTo("method_not_allowed");
        assertThat(response.header("Allow")).isEqualTo(allow);
    }

    @Test
    void method_options_tellsWhatIsAllowed() throws IOException {
        Response response = RawPeer.request(port, "OPTIONS", "/v1/locks/a");

        assertThat(response.status()).isEqualTo(204);
        assertThat(response.header("Allow")).isEqualTo("DELETE, GET, HEAD, OPTIONS");
        assertThat(response.header("Access-Control-Allow-Origin")).isEmpty();
    }

    @Test
    void method_head_isAGetWithoutItsBody() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("HEAD", "/v1/ring", "", "Host: localhost");
            Response head = peer.readResponse(true);
            peer.sendRequest("GET", "/v1/ring", "", "Host: localhost");
            Response get = peer.readResponse(false);

            assertThat(head.status()).isEqualTo(200);
            assertThat(get.json().getLong("version")).isEqualTo(7);
            assertThat(head.header("ETag")).isEqualTo(get.header("ETag")).isNotEmpty();
            assertThat(head.header("Content-Length")).isEqualTo(get.header("Content-Length"));
        }
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void failure_ofEveryCode_hasItsStatusAndForm(ErrorCode code) throws IOException {
        Response response = RawPeer.request(port, "GET", "/v1/locks/fail%20" + code.label());

        assertThat(response.status()).isEqualTo(code.status());
        assertThat(response.json())
                .isEqualTo(new JsonObject()
                        .put(
                                "error",
                                new JsonObject()
                                        .put("code", code.label())
                                        .put("message", "because the test says so")
                                        .put("details", new JsonObject().put("waiting", 3))));
        // After a timeout, the header keeps OkHttp from repeating the request by itself.
        boolean repeatable = code == ErrorCode.UNAVAILABLE || code == ErrorCode.TOO_MANY || code == ErrorCode.TIMEOUT;
        assertThat(response.header("Retry-After")).isEqualTo(repeatable ? "1" : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "bug"})
    void failure_ofABug_saysNothingOfIt(String lock) throws IOException {
        Response response = RawPeer.request(port, "GET", "/v1/locks/" + lock);

        assertThat(response.status()).isEqualTo(500);
        assertThat(response.errorCode()).isEqualTo("internal");
        assertThat(response.body()).doesNotContain("secret", "Exception", "at dev.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[]",
                "7",
                "{\"onClose\":\"Release\"}",
                "\"x\"",
                "{\"ttl\":1}x",
                "{\"lock\":\"b\"}",
                "{\"onClose\":\"release\"}"
            })
    void body_unusable_isBadRequest(String body) throws IOException {
        Response response = RawPeer.request(port, "POST", "/v1/locks/a/acquire", body, "Host: localhost");

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.errorCode()).isEqualTo("bad_request");
    }

    @Test
    void path_withASlashInTheNameOfALock_isToldHowToWriteIt() throws IOException {
        Response response = RawPeer.request(port, "POST", "/v1/locks/orders/42/acquire");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.errorMessage())
                .isEqualTo(
                        "path: /v1/locks/orders/42/acquire (expected: a known path; in the name of a lock, write a slash as %2F)");
    }

    @Test
    void contract_namesTheAddressThatWasAsked() throws IOException {
        assertThat(RawPeer.request(port, "GET", "/openapi.yaml", "", "Host: localhost:8090")
                        .body())
                .contains("\nservers: [{url: 'http://localhost:8090'}]\n");
    }

    @Test
    void headers_upToTheSetting_areRead() throws IOException {
        String host = "Host: localhost";
        String fitting = "X: " + "x".repeat(32_768 - host.length() - 3);

        Response refused = RawPeer.request(port, "GET", "/v1/cluster", "", host, fitting + "x");

        assertThat(RawPeer.request(port, "GET", "/v1/cluster", "", host, fitting)
                        .status())
                .isEqualTo(200);
        assertThat(refused.status()).isEqualTo(413);
        assertThat(refused.errorCode()).isEqualTo("too_large");
        assertThat(refused.errorMessage())
                .isEqualTo("headers: too many bytes (expected: at most 32768, the setting limits.headers)");
    }

    @Test
    void body_nestedDeep_isBadRequest() throws IOException {
        String deep = "{\"a\":" + "[".repeat(BODY / 2) + "]".repeat(BODY / 2 - 10) + "}";

        Response response = RawPeer.request(port, "POST", "/v1/locks/a/acquire", deep, "Host: localhost");

        assertThat(response.errorMessage()).startsWith("body: nested too deeply, or ");
    }

    @Test
    void body_ofAForm_isReadAsJson() throws IOException {
        Response response = RawPeer.request(
                port,
                "POST",
                "/v1/locks/a/acquire",
                "{\"ttl\":500}",
                "Host: localhost",
                "Content-Type: application/x-www-form-urlencoded");

        assertThat(response.json().getJsonObject("args").getInteger("ttl")).isEqualTo(500);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Encoding: gzip",
                "Content-Encoding: br, gzip",
                "Content-Type: application/json; charset=utf-16",
                "Content-Type: application/json;charset=\"UTF-32LE\""
            })
    void body_encoded_isUnsupportedAndSaysSo(String header) throws IOException {
        Response response =
                RawPeer.request(port, "POST", "/v1/locks/a/acquire", "\u001f\u008b", "Host: localhost", header);

        assertThat(response.status()).isEqualTo(415);
        assertThat(response.errorCode()).isEqualTo("unsupported");
        assertThat(response.errorMessage()).startsWith(header.substring(0, header.indexOf(' ')));
        assertThat(response.header("Accept-Encoding")).isEqualTo(header.contains("gzip") ? "identity" : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Encoding: identity", "Content-Type: text/plain; charset=ISO-8859-1"})
    void body_plain_isReadWhateverItsHeadersSay(String header) throws IOException {
        Response response =
                RawPeer.request(port, "POST", "/v1/locks/a/acquire", "{\"ttl\":5000.0}", "Host: localhost", header);

        assertThat(response.status()).isEqualTo(200);
    }

    @Test
    void query_withAWholeNumberWrittenAsAFraction_isThatNumber() throws IOException {
        assertThat(RawPeer.request(port, "GET", "/v1/locks?count=10.0").status())
                .isEqualTo(200);
        assertThat(RawPeer.request(port, "GET", "/v1/locks?count=10.5").errorMessage())
                .startsWith("count: \"10.5\" (expected: an integer");
    }

    @Test
    void body_whereNoneBelongs_isBadRequest() throws IOException {
        assertThat(RawPeer.request(port, "GET", "/v1/locks/a", "{}", "Host: localhost")
                        .errorMessage())
                .isEqualTo("body: 2 bytes (expected: none)");
    }

    @Test
    void body_declaredTooLong_isRefusedBeforeItIsSent() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/a/acquire", "", "Host: localhost", "Content-Length: " + (BODY + 1));
            Response response = peer.readResponse(false);

            assertThat(response.status()).isEqualTo(413);
            assertThat(response.errorCode()).isEqualTo("too_large");
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(peer.isClosedByPeer()).isTrue();
        }
    }

    @Test
    void body_tooLongInChunks_isRefused() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/a/acquire", "", "Host: localhost", "Transfer-Encoding: chunked");
            byte[] chunk = ("400\r\n" + " ".repeat(1024) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i < 6; i++) {
                peer.send(chunk);
            }

            Response response = peer.readResponse(false);

            assertThat(response.status()).isEqualTo(413);
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(peer.isClosedByPeer()).isTrue();
        }
        assertThat(uncaught).isEmpty();
    }

    @Test
    void body_expectingContinue_isAskedFor() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest(
                    "POST", "/v1/locks/a/acquire", "", "Host: localhost", "Content-Length: 2", "Expect: 100-continue");
            assertThat(peer.readResponse(false).status()).isEqualTo(100);
            peer.send("{}".getBytes(StandardCharsets.US_ASCII));
            assertThat(peer.readResponse(false).status()).isEqualTo(200);
        }
    }

    @Test
    void request_unreadable_isAnsweredInTheSameForm() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            peer.send("GARBAGE\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(peer.readResponse(false).errorCode()).isEqualTo("bad_request");
            assertThat(peer.isClosedByPeer()).isTrue();
        }
        assertThat(RawPeer.request(port, "GET", "/" + "x".repeat(20_000)).errorCode())
                .isEqualTo("too_large");
        assertThat(RawPeer.request(port, "GET", "/", "", "Host: localhost", "X: " + "x".repeat(33_000))
                        .errorCode())
                .isEqualTo("too_large");
    }

    @Test
    void browserOfAStranger_isForbidden() throws IOException {
        Response rebound = RawPeer.request(port, "GET", "/v1/locks/a", "", "Host: evil.example:" + port);
        Response posted = RawPeer.request(
                port, "POST", "/v1/locks/a/acquire", "{}", "Host: localhost:" + port, "Origin: http://evil.example");
        Response own = RawPeer.request(
                port,
                "POST",
                "/v1/locks/a/acquire",
                "{}",
                "Host: localhost:" + port,
                "Origin: http://localhost:" + port);
        Response nameless = RawPeer.request(port, "GET", "/v1/locks/a", "");

        assertThat(rebound.status()).isEqualTo(403);
        assertThat(rebound.errorCode()).isEqualTo("forbidden");
        assertThat(posted.status()).isEqualTo(403);
        assertThat(own.status()).isEqualTo(200);
        assertThat(nameless.status()).isEqualTo(400);
        assertThat(operations.sessions).hasSize(1);
    }

    @Test
    void wait_clientGoesAway_endsItsSessionAsByTheClient() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/a/acquire", "{\"wait\":3600000}", "Host: localhost");
            Await.until("parked", () -> operations.parked.containsKey("a"));
            assertThat(operations.closes()).isEmpty();
        }

        Await.until("closed", () -> operations.closes().equals(List.of(Close.BY_CLIENT)));
    }

    @Test
    void wait_clientResets_endsItsSession() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/a/acquire", "{\"wait\":3600000}", "Host: localhost");
            Await.until("parked", () -> operations.parked.containsKey("a"));
            peer.reset();
        }

        Await.until("closed", () -> operations.closes().size() == 1);
    }

    /**
     * Sends a request on a context: another thread that asks for the body after it has arrived
     * would not get it.
     */
    private Future<JsonObject> json(Supplier<Future<HttpClientResponse>> request) {
        Promise<JsonObject> answer = Promise.promise();
        vertx.runOnContext(now -> request.get()
                .compose(HttpClientResponse::body)
                .map(Buffer::toJsonObject)
                .onComplete(answer));
        return answer.future();
    }

    @Test
    void wait_parked_leavesOtherConnectionsFree() throws Exception {
        HttpClient client = vertx.createHttpClient();
        Future<JsonObject> parked = json(() -> client.request(HttpMethod.POST, port, "localhost", "/v1/locks/a/acquire")
                .compose(request -> request.send("{\"wait\":60000}")));
        Await.until("parked", () -> operations.parked.containsKey("a"));

        JsonObject other = Await.result(json(() ->
                client.request(HttpMethod.GET, port, "localhost", "/v1/locks/b").compose(HttpClientRequest::send)));
        operations.waitFor("a").complete(new JsonObject().put("token", 5));

        assertThat(other.getString("op")).isEqualTo("lock.get");
        assertThat(Await.result(parked)).isEqualTo(new JsonObject().put("token", 5));
        Await.until("both ended", () -> operations.closes().equals(List.of(Close.BY_SERVER, Close.BY_SERVER)));
        Await.result(client.close()); // Keep the client until here: when it is garbage-collected, it is shut down.
    }

    @Test
    void stop_waitsUnderWay_areAnsweredUnavailable() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/a/acquire", "{\"wait\":3600000}", "Host: localhost");
            Await.until("parked", () -> operations.parked.containsKey("a"));

            Future<Void> closed = gateways.close();

            assertThat(peer.readResponse(false).errorCode()).isEqualTo("unavailable");
            Await.result(closed);
            assertThat(peer.isClosedByPeer()).isTrue();
        }
        assertThat(operations.closes()).containsExactly(Close.BY_SERVER);
    }

    @Test
    void health_live_isUp() throws IOException {
        Response response = RawPeer.request(port, "GET", "/health/live");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.json()).isEqualTo(new JsonObject().put("status", "UP"));
    }

    @Test
    void health_ready_saysWhyNot() throws IOException {
        assertThat(RawPeer.request(port, "GET", "/health/ready").status()).isEqualTo(200);

        readiness = Future.succeededFuture(new Readiness.Verdict(List.of("not in the ring", "no quorum")));
        Response down = RawPeer.request(port, "GET", "/health/ready");
        assertThat(down.status()).isEqualTo(503);
        assertThat(down.header("Retry-After")).isEqualTo("1");
        assertThat(down.json())
                .isEqualTo(new JsonObject()
                        .put("status", "DOWN")
                        .put(
                                "reasons",
                                new io.vertx.core.json.JsonArray(Arrays.asList("not in the ring", "no quorum"))));

        readiness = Future.failedFuture(new IllegalStateException("secret"));
        assertThat(RawPeer.request(port, "GET", "/health/ready").body()).doesNotContain("secret");

        readiness = Promise.<Readiness.Verdict>promise().future();
        assertThat(RawPeer.request(port, "GET", "/health/ready").status()).isEqualTo(503);
    }
}
