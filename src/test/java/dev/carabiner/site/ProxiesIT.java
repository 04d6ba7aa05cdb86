package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.TrustedProxies;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the proxies with the configurations of the page "Behind a proxy", where they are installed.
 * Only the addresses differ.
 */
@ExtendWith(VertxExtension.class)
class ProxiesIT {
    private static final String NAME = "locks.example.org";

    private final ScriptedOperations operations = new ScriptedOperations();
    private final AtomicInteger probes = new AtomicInteger();

    @TempDir
    Path directory;

    private Vertx vertx;
    private int member;

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        GatewaySecurity guard = new GatewaySecurity(
                List.of(NAME), List.of(), Optional.empty(), new TrustedProxies(List.of("127.0.0.0/8")), true);
        Gateways gateways = Await.result(Gateways.open(
                vertx,
                operations,
                this::probed,
                TestGatewaySettings.withGuard(TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 4096, 100), guard),
                GatewayInstrumentation.NONE));
        member = gateways.actualPort();
        operations.sessions.clear();
    }

    private Future<Readiness.Verdict> probed() {
        probes.incrementAndGet();
        return Future.succeededFuture(Readiness.Verdict.READY);
    }

    @Test
    void nginx_asThePageConfiguresIt_passesEverythingOn() throws Exception {
        try (ProxyProcess proxy = ProxyProcess.start(ProxyProgram.NGINX, directory, member)) {
            assertEverythingPasses(proxy);
        }
    }

    @Test
    void haproxy_asThePageConfiguresIt_passesEverythingOnAndFindsTheMemberReady() throws Exception {
        try (ProxyProcess proxy = ProxyProcess.start(ProxyProgram.HAPROXY, directory, member)) {
            // Three members with two failures each would be down by then.
            Await.until("probes", () -> probes.get() > 12);

            assertEverythingPasses(proxy);
        }
    }

    private void assertEverythingPasses(ProxyProcess proxy) throws Exception {
        int port = proxy.port();
        String host = "Host: " + NAME + ":" + port;
        String origin = "Origin: http://" + NAME + ":" + port;
        Response ring = RawPeer.request(port, "GET", "/v1/ring", "", host);
        assertThat(ring.status()).as(ring + proxy.log()).isEqualTo(200);
        Response acquired = RawPeer.request(
                port,
                "POST",
                "/v1/locks/a%2Fb/acquire",
                "{\"ttl\":500}",
                host,
                origin,
                "X-Forwarded-For: 198.51.100.7");
        assertThat(acquired.status()).as(acquired.body()).isEqualTo(200);
        assertThat(operations.lastSession().callers.get(0).from()).contains("198.51.100.7 through 127.0.0.1:");
        assertThat(RawPeer.request(port, "GET", "/v1/ring", "", host, "Origin: http://evil.example")
                        .status())
                .isEqualTo(403);
        assertThat(RawPeer.request(port, "GET", "/v1/ring", "", "Host: evil.example")
                        .status())
                .isEqualTo(403);
        try (RawPeer page = new RawPeer(port)) {
            assertThat(page.upgrade(port, host, origin).status()).isEqualTo(101);
            page.sendText("{\"id\":1,\"op\":\"ring.owner\",\"args\":{\"key\":\"k\"}}");
            assertThat(page.readJson().getBoolean("ok")).isTrue();
        }
        CarabinerClient client =
                Await.result(CarabinerClient.connect(vertx, ClientOptions.of("http://127.0.0.1:" + port)));
        assertThat(Await.result(client.call("ring.get", new JsonObject()))).isNotNull();
        Await.result(client.close());
    }
}
