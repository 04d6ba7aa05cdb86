package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.operations.IdentifiedOperations;
import dev.carabiner.internal.operations.Session.Close;
import dev.carabiner.internal.ports.ClusterId;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a socket gets while its member moves to another group, and has yet to read the id there. */
@ExtendWith(VertxExtension.class)
@Tag("core")
final class OutdatedSocketIT {
    private final ScriptedOperations operations = new ScriptedOperations();
    private final ScriptedId id = new ScriptedId();
    private volatile boolean quorumLost;
    private int port;
    private RawPeer peer;

    private static final class ScriptedId implements ClusterId {
        final BlockingQueue<Promise<Void>> reads = new LinkedBlockingQueue<>();
        volatile String current = "x";
        volatile boolean moving;

        @Override
        public Optional<String> current() {
            return Optional.of(current);
        }

        @Override
        public Optional<String> former() {
            return Optional.empty();
        }

        @Override
        public Future<Void> confirm() {
            if (!moving) {
                return Future.succeededFuture();
            }
            Promise<Void> read = Contexts.promise(Objects.requireNonNull(Vertx.currentContext()));
            reads.add(read);
            return read.future();
        }
    }

    @BeforeEach
    void open(Vertx vertx) throws Exception {
        port = Await.result(Gateways.open(
                        vertx,
                        new IdentifiedOperations(operations, id, () -> quorumLost),
                        () -> Future.succeededFuture(Readiness.Verdict.READY),
                        TestGatewaySettings.of("127.0.0.1", 0, 1, 4_096, 65_536, 100),
                        SocketTimeouts.DEFAULT,
                        GatewayInstrumentation.NONE,
                        ResponseBudget.ofHeap(() -> {})))
                .actualPort();
        peer = new RawPeer(port);
        assertThat(welcome(peer).getString("clusterId")).isEqualTo("x");
    }

    @AfterEach
    void close() throws IOException {
        peer.close();
    }

    @Test
    void grant_fromOtherRegisters_isNeverSent_andReleasesNothing() throws Exception {
        Promise<Void> read = requestWhileMoving("lock.acquire", JsonObject.of("lock", "a"));

        id.current = "y";
        read.complete();

        assertThatThrownBy(peer::readJson).hasMessage("closed with 1012");
        assertThat(operations.closes()).containsExactly(Close.BY_SERVER);
    }

    @Test
    void grant_fromTheSameRegisters_isSentAfterTheRead() throws Exception {
        requestWhileMoving("lock.acquire", JsonObject.of("lock", "a")).complete();

        assertThat(peer.readJson().getBoolean("ok")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"counter.add, internal", "counter.get, unavailable"})
    void count_fromUnknownRegisters_invitesARetryOnlyIfThatIsSafe(String op, String code) throws Exception {
        JsonObject args = JsonObject.of("counter", "a");
        requestWhileMoving(op, op.equals("counter.add") ? args.put("delta", 1) : args)
                .fail("no response");

        assertThat(peer.readJson().getJsonObject("error").getString("code")).isEqualTo(code);
    }

    @Test
    void idleSocket_afterAChangeOfTheId_isClosed() throws Exception {
        id.current = "y";

        assertThat(peer.readCloseCode()).isEqualTo(1012);
    }

    @Test
    void welcome_withoutAQuorum_doesNotWaitForTheId() throws Exception {
        id.moving = true;
        quorumLost = true;

        try (RawPeer operator = new RawPeer(port)) {
            assertThat(welcome(operator).getString("clusterId")).isEqualTo("x");
        }
    }

    private JsonObject welcome(RawPeer from) throws IOException {
        assertThat(from.upgrade(port, "Sec-WebSocket-Protocol: carabiner.v1").status())
                .isEqualTo(101);
        assertThat(from.readJson().getString("event")).isEqualTo("hello");
        return from.readJson().getJsonObject("data");
    }

    /** Returns the read of the id for which the response waits. */
    private Promise<Void> requestWhileMoving(String op, JsonObject args) throws Exception {
        id.moving = true;
        peer.sendText(JsonObject.of("id", 1, "op", op, "args", args).encode());
        Await.until("a read of the id", () -> !id.reads.isEmpty());
        return id.reads.remove();
    }
}
