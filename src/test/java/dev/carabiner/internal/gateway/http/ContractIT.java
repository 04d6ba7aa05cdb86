package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayObserver;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.http.ContractExamples.Request;
import dev.carabiner.internal.gateway.limits.ConcurrencyLimit;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the real answers of the gateway against the contract, example by example. */
@ExtendWith(VertxExtension.class)
class ContractIT {
    private static final JsonObject DOCUMENT =
            ContractCompiler.parsed(Contract.load().document().bytes().toString());
    private static final ContractExamples EXAMPLES = new ContractExamples(DOCUMENT);
    /** If metrics are enabled, another handler serves them in front of this gateway's routes. */
    private static final String METRICS = "metrics.get";

    private static final WireOperations OPERATIONS = new WireOperations();
    private static Vertx vertx;
    private static int port;
    private static ContractCheck contract;

    @BeforeAll
    static void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        contract = ContractCheck.of(vertx, DOCUMENT);
        port = OPERATIONS.serve(vertx);
    }

    @BeforeEach
    void succeed() {
        OPERATIONS.failure = Optional.empty();
    }

    static Stream<Request> requests() {
        return EXAMPLES.requests().stream()
                .filter(request -> !request.operation().equals(METRICS));
    }

    private static Response send(Request request) throws Exception {
        return RawPeer.request(port, request.method(), request.target(), request.body(), "Host: localhost");
    }

    @ParameterizedTest
    @MethodSource("requests")
    void exampleRequest_isAnsweredAsTheContractSays(Request request) throws Exception {
        Response response = send(request);

        assertThat(response.status()).as(response.body()).isEqualTo(200);
        if (response.header("Content-Type").equals("application/json")) {
            contract.check(request.operation(), response);
        }
    }

    static Stream<String> operations() {
        return EXAMPLES.operations().stream().filter(id -> !id.equals(METRICS));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void failure_ofEachDocumentedCode_isAnsweredAsTheContractSays(String operation) throws Exception {
        if (Arrays.stream(Op.values()).noneMatch(op -> op.label().equals(operation))) {
            return; // The operations do not handle this request, so the test cannot make it fail.
        }
        Request request = requests()
                .filter(one -> one.operation().equals(operation))
                .findFirst()
                .orElseThrow();
        for (ErrorCode code : ErrorCode.values()) {
            if (EXAMPLES.answers(operation).containsKey(Integer.toString(code.status()))) {
                OPERATIONS.failure = Optional.of(code);
                Response response = send(request);

                assertThat(response.status()).isEqualTo(code.status());
                contract.check(operation, response);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("operations")
    void exampleAnswers_areAsTheContractSays(String operation) throws Exception {
        for (Map.Entry<String, List<JsonObject>> documented :
                EXAMPLES.answers(operation).entrySet()) {
            int status = Integer.parseInt(documented.getKey());
            Map<String, String> headers = status == 200 || status == 304
                    ? Map.of("ETag", "\"x\"")
                    : status == 408 || status == 429 || status == 503 ? Map.of("Retry-After", "1") : Map.of();
            for (JsonObject example : documented.getValue()) {
                contract.check(operation, status, example.encode(), headers);
                assertThat(EXAMPLES.undocumented(operation, status, example)).isEmpty();
            }
        }
    }

    @Test
    void everyCode_isDocumentedSomewhere() {
        TreeSet<Integer> statuses = new TreeSet<>();
        EXAMPLES.operations()
                .forEach(operation ->
                        EXAMPLES.answers(operation).keySet().forEach(status -> statuses.add(Integer.valueOf(status))));
        statuses.add(405); // This status is for requests that are no operation.

        assertThat(statuses)
                .containsAll(
                        Arrays.stream(ErrorCode.values()).map(ErrorCode::status).toList());
    }

    @Test
    void refusals_ofTheGatewayItself_areAsTheContractSays() throws Exception {
        Response bad = RawPeer.request(port, "GET", "/v1/locks?count=5000");
        Response stranger =
                RawPeer.request(port, "GET", "/v1/cluster", "", "Host: localhost", "Origin: http://evil.example");
        Response large = RawPeer.request(port, "POST", "/v1/locks/a/acquire", " ".repeat(65_537), "Host: localhost");

        contract.check("lock.list", bad);
        assertThat(bad.errorMessage()).isEqualTo("count: 5000 (expected: an integer, 1 to 1000)");
        contract.check("cluster.get", stranger);
        contract.check("lock.acquire", large);
        assertThat(List.of(bad.status(), stranger.status(), large.status())).containsExactly(400, 403, 413);
    }

    @Test
    void routes_areThoseOfTheContract() throws Exception {
        Set<String> documented = EXAMPLES.routes();
        documented.remove("GET /metrics");
        Health health = new Health(() -> Future.succeededFuture(Readiness.Verdict.READY));
        HttpGateway gateway = new HttpGateway(
                vertx.getOrCreateContext(),
                ObservedOperations.behind(Gateway.HTTP, OPERATIONS, GatewayObserver.NONE),
                new BodyReader(1024),
                new ConcurrencyLimit("requests", 1));

        TreeSet<String> routes = new TreeSet<>(new HttpRoutes(Contract.load(), () -> gateway, health).all());
        routes.remove("GET /metrics");
        // The dashboard page is for people; the requests that it sends are in the contract. So are
        // those of the client.
        routes.removeAll(Set.of("GET /", "GET /dashboard/{file}", "GET /client.js"));

        assertThat(routes).isEqualTo(documented);
    }
}
