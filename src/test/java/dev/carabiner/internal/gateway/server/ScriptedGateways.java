package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;

/** Opens ready gateways with scripted operations behind them, and sockets through them. */
public final class ScriptedGateways {
    private ScriptedGateways() {}

    /** Opens the gateways; from then on the operations' sessions are only those of peers. */
    public static Gateways open(Vertx vertx, ScriptedOperations operations, GatewaySettings settings) throws Exception {
        return open(vertx, operations, settings, SocketTimeouts.DEFAULT);
    }

    public static Gateways open(
            Vertx vertx, ScriptedOperations operations, GatewaySettings settings, SocketTimeouts times)
            throws Exception {
        return open(vertx, operations, settings, times, ResponseBudget.ofHeap(() -> {}));
    }

    static Gateways open(
            Vertx vertx,
            ScriptedOperations operations,
            GatewaySettings settings,
            SocketTimeouts times,
            ResponseBudget budget)
            throws Exception {
        Gateways gateways = Await.result(Gateways.open(
                vertx,
                operations,
                () -> Future.succeededFuture(Readiness.Verdict.READY),
                settings,
                times,
                GatewayInstrumentation.NONE,
                budget));
        operations.sessions.clear(); // Forget the session of the event bus.
        return gateways;
    }

    /** The settings, but clients must show one of the tokens in this file. */
    public static GatewaySettings askingForTokens(GatewaySettings settings, Path tokens) {
        return TestGatewaySettings.withAuth(
                settings,
                ParsedOptions.defaults()
                        .with(Map.of("auth.mode", "tokens", "auth.tokens", tokens.toString()))
                        .auth());
    }

    /** Opens a socket at {@code /v1/ws}, and waits for its session. */
    public static RawPeer connected(ScriptedOperations operations, int port, int receiveBuffer) throws Exception {
        int before = operations.sessions.size();
        RawPeer peer = new RawPeer(port, receiveBuffer);
        assertThat(peer.upgrade(port).status()).isEqualTo(101);
        Await.until("opened", () -> operations.sessions.size() == before + 1);
        return peer;
    }
}
