package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests requests that no honest client sends: two in one, too many, too slow, or with answers that
 * are never read.
 */
@ExtendWith(VertxExtension.class)
class HostileHttpIT {
    private static final String CHECK = "POST /v1/locks/a/check HTTP/1.1\r\nHost: localhost\r\n";
    private static final String SECOND = "GET /v1/ring/owner?key=smuggled HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String CHUNKS = "\r\nb\r\n{\"token\":1}\r\n0\r\n\r\n";

    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private Gateways gateways;
    private int port;

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        gateways = opened(OptionalInt.empty());
    }

    private Gateways opened(OptionalInt rate) throws Exception {
        Gateways opened = Await.result(Gateways.open(
                vertx,
                operations,
                () -> Future.succeededFuture(Readiness.Verdict.READY),
                TestGatewaySettings.withRate(TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 65_536, 100), rate),
                GatewayInstrumentation.NONE));
        port = opened.actualPort();
        return opened;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Content-Length: 4~Transfer-Encoding: chunked~ | 400",
                "Transfer-Encoding: chunked~Content-Length: 100~ | 400",
                "Transfer-Encoding: chunked~ | 200",
                "Transfer-Encoding: gzip, chunked~ | 400",
                "Transfer-Encoding: chunked~Transfer-Encoding: identity~ | 400",
                "Transfer-Encoding: xchunked~ | 400",
                "Transfer-Encoding : chunked~Content-Length: 11~ | 400",
                "Content-Length: 33~Content-Length: 34~ | 400",
                "Content-Length: 33, 33~ | 400",
                "Content-Length: +33~ | 400",
                "Content-Length: -1~ | 400",
                "Content-Length: 0x21~ | 400",
                "`X: a\rTransfer-Encoding: chunked~` | 400",
                "X: a\0b~ | 400"
            })
    void requestWithAnAmbiguousEnd_isTheLastOneThatIsLookedAt(String headers, int status) throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            send(peer, CHECK + headers.replace("~", "\r\n") + CHUNKS + SECOND);

            assertThat(peer.readResponse(false).status()).isEqualTo(status);
            assertThat(peer.isClosedByPeer()).isTrue();
        }
        assertThat(operations.calls).doesNotContain("ring.owner");
        assertThat(RawPeer.request(port, "GET", "/health/live").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 11\r\n\r\n{\"token\":1}",
                "X: a\r\n b\r\nContent-Length: 11\r\n\r\n{\"token\":1}",
                "Connection: keep-alive\r\nContent-Length: 11\r\n\r\n{\"token\":1}"
            })
    void requestWithOneEnd_isFollowedByTheNext(String rest) throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            send(peer, CHECK + rest + SECOND);

            assertThat(peer.readResponse(false).status()).isEqualTo(200);
            assertThat(peer.readResponse(false).json().getString("op")).isEqualTo("ring.owner");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1\r\n", "ffffffffffffffffb\r\n", "5\r\n{\"token\":1}\r\n", "zz\r\n"})
    void chunks_unreadable_endTheConnection(String chunks) throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            send(peer, CHECK + "Transfer-Encoding: chunked\r\n\r\n" + chunks + "0\r\n\r\n" + SECOND);
            assertThat(peer.isClosedByPeer()).isTrue();
        }
        assertThat(operations.calls).doesNotContain("ring.owner");
    }

    @Test
    void headers_tooMany_areTooLarge() throws IOException {
        try (RawPeer peer = new RawPeer(port)) {
            send(peer, "GET /v1/cluster HTTP/1.1\r\nHost: localhost\r\n" + "a: b\r\n".repeat(100) + "\r\n");
            Response refused = peer.readResponse(false);

            assertThat(refused.errorCode()).isEqualTo("too_large");
            assertThat(refused.errorMessage()).isEqualTo("headers: 101 (expected: at most 100)");
        }
    }

    @Test
    void rate_exceeded_isTooManyUntilTheSecondIsOver() throws Exception {
        Await.result(gateways.close());
        gateways = opened(OptionalInt.of(5));
        try (RawPeer peer = new RawPeer(port)) {
            int refused = 0;
            // Continue until the requests exceed five a second, even if the machine is busy.
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            for (int i = 0; i < 20 || (refused == 0 && System.nanoTime() - end < 0); i++) {
                peer.sendRequest("GET", "/v1/locks/a", "", "Host: localhost");
                Response response = peer.readResponse(false);
                if (response.status() != 200) {
                    assertThat(response.errorCode()).isEqualTo("too_many");
                    assertThat(response.header("Retry-After")).isEqualTo("1");
                    refused++;
                }
                peer.sendRequest("GET", "/health/live", "", "Host: localhost");
                assertThat(peer.readResponse(false).status()).isEqualTo(200);
            }
            assertThat(refused).isPositive();
            Await.until("served again", () -> {
                try {
                    peer.sendRequest("GET", "/v1/locks/a", "", "Host: localhost");
                    return peer.readResponse(false).status() == 200;
                } catch (IOException broken) {
                    throw new java.io.UncheckedIOException(broken);
                }
            });
        }
    }

    @Test
    void body_thatTricklesIn_isRefusedAndItsConnectionClosed() throws Exception {
        BodyReader bodies = new BodyReader(1_000, Duration.ofMillis(300));
        Router router = Router.router(vertx);
        router.route()
                .handler(
                        context -> bodies.read(context)
                                .onSuccess(body -> context.end())
                                .onFailure(new Exchange(
                                        context.request(), java.util.Map.of(), ResponseBudget.ofHeap(() -> {}))::fail));
        HttpServer server =
                Await.result(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
        try (RawPeer peer = new RawPeer(server.actualPort())) {
            send(peer, CHECK + "Content-Length: 900\r\n\r\n{");
            Response late = peer.readResponse(false);

            assertThat(late.status()).isEqualTo(400);
            assertThat(late.header("Connection")).isEqualTo("close");
            assertThat(peer.isClosedByPeer()).isTrue();
        }
    }

    /** A socket buffer that shrinks under the first bytes would let only 80 kB a second through. */
    @Test
    void body_sentBeforeItsConnectionIsAccepted_arrivesAtOnce() throws Exception {
        int large = Await.result(Gateways.open(
                        vertx,
                        operations,
                        () -> Future.succeededFuture(Readiness.Verdict.READY),
                        TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 2 << 20, 100),
                        GatewayInstrumentation.NONE))
                .actualPort();
        byte[] request = (CHECK + "Content-Length: 2000011\r\n\r\n{\"token\":1}" + " ".repeat(2_000_000))
                .getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < 20; i++) {
            try (RawPeer peer = new RawPeer(large)) {
                peer.send(request);

                assertThat(peer.readResponse(false).status()).isEqualTo(200);
            }
        }
    }

    @Test
    void answers_neverRead_holdUpTheirConnectionAndNothingElse() throws Exception {
        try (RawPeer peer = new RawPeer(port, 4_096)) {
            byte[] requests = "GET /v1/locks/huge HTTP/1.1\r\nHost: localhost\r\n\r\n"
                    .repeat(1_000)
                    .getBytes(StandardCharsets.US_ASCII);
            Thread flood = new Thread(() -> {
                try {
                    while (true) {
                        peer.send(requests);
                    }
                } catch (IOException cut) {
                    // This is expected.
                }
            });
            flood.start();
            Await.until("asked", () -> !operations.calls.isEmpty());
            for (int i = 0; i < 20; i++) {
                assertThat(RawPeer.request(port, "GET", "/health/live").status())
                        .isEqualTo(200);
            }
            // Fewer calls than requests: each answer has a megabyte, and waits for its reader.
            assertThat(operations.calls).hasSizeLessThan(100);

            Await.result(gateways.close());
            flood.join(TimeUnit.SECONDS.toMillis(20));
            assertThat(flood.isAlive()).isFalse();
        }
    }

    private static void send(RawPeer peer, String text) throws IOException {
        peer.send(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
