package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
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
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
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
    private final int port = TestCluster.freePorts(1).iterator().next();
    private Optional<Process> proxy = Optional.empty();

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

    @AfterEach
    void end() throws InterruptedException {
        if (proxy.isPresent()) {
            proxy.get().destroy();
            assertThat(proxy.get().waitFor(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void nginx_asThePageConfiguresIt_passesEverythingOn() throws Exception {
        String program = installed("nginx");
        String server = "daemon off; pid HERE/pid; error_log stderr; events {} http { access_log off;"
                + " client_body_temp_path HERE/1; proxy_temp_path HERE/2; fastcgi_temp_path HERE/3;"
                + " uwsgi_temp_path HERE/4; scgi_temp_path HERE/5;\n";
        Path file = Files.writeString(
                directory.resolve("nginx.conf"),
                server.replace("HERE", directory.toString())
                        + block("nginx").replace("listen 80;", "listen 127.0.0.1:" + port + ";") + "}\n");
        start(program, "-p", directory.toString(), "-c", file.toString());

        assertEverythingPasses();
    }

    @Test
    void haproxy_asThePageConfiguresIt_passesEverythingOnAndFindsTheMemberReady() throws Exception {
        String program = installed("haproxy");
        Path file = Files.writeString(
                directory.resolve("haproxy.cfg"),
                block("haproxy").replace("bind :80", "bind 127.0.0.1:" + port).replace("inter 2s", "inter 200ms"));
        start(program, "-f", file.toString());
        // Three members with two failures each would be down by then.
        Await.until("probes", () -> probes.get() > 12);

        assertEverythingPasses();
    }

    private void assertEverythingPasses() throws Exception {
        String host = "Host: " + NAME + ":" + port;
        String origin = "Origin: http://" + NAME + ":" + port;
        Response ring = RawPeer.request(port, "GET", "/v1/ring", "", host);
        assertThat(ring.status())
                .as(ring + Files.readString(directory.resolve("log")))
                .isEqualTo(200);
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

    private String block(String language) {
        String block = Page.named("proxies").blocks(language).get(0);
        return block.replaceAll("10\\.0\\.0\\.\\d:8080", "127.0.0.1:" + member);
    }

    private static String installed(String program) {
        Optional<Path> found = Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), program + " is not installed");
        return found.orElseThrow().toString();
    }

    private void start(String... command) throws IOException, InterruptedException {
        File log = directory.resolve("log").toFile();
        Process started = new ProcessBuilder(new ArrayList<>(List.of(command)))
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start();
        proxy = Optional.of(started);
        Await.until("the proxy", () -> isOpen() || !started.isAlive());
        assertThat(started.isAlive()).as(Files.readString(log.toPath())).isTrue();
    }

    private boolean isOpen() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
