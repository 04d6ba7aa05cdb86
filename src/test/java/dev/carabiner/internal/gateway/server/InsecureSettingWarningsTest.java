package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Warnings;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InsecureSettingWarningsTest {
    private static final Map<String, String> EVERYWHERE = Map.of("http.host", "192.0.2.1", "insecure", "true");

    @Test
    void of_defaults_isNothing() {
        assertThat(InsecureSettingWarnings.of(ParsedOptions.defaults())).isEmpty();
    }

    @Test
    void of_openGateway_saysThatEverybodyMayDoEverything() {
        assertThat(InsecureSettingWarnings.of(ParsedOptions.defaults().with(EVERYWHERE)))
                .containsExactly(
                        "http.host is 192.0.2.1, auth.mode is none: anyone who can reach the gateway has full access");
    }

    @Test
    void of_openGatewayForCertifiedClients_isNothing() {
        assertThat(InsecureSettingWarnings.of(ParsedOptions.defaults()
                        .with(EVERYWHERE)
                        .with(Map.of("http.tls.certificate", "a", "http.tls.key", "b", "http.tls.clientCa", "c"))))
                .isEmpty();
    }

    @Test
    void clusterHost_reachable_isWarnedOfOnceWithWhatToDo() throws Exception {
        try (Warnings warnings = Warnings.open()) {
            doesNotJoin(Map.of("cluster.host", "192.0.2.1")); // Not an address of this host.

            assertThat(warnings.with("cluster.host is 192.0.2.1"))
                    .singleElement()
                    .asString()
                    .contains("no encryption", "take any lock", "WireGuard");
        }
    }

    @Test
    void clusterHost_loopback_isNotWarnedOf() throws Exception {
        try (Warnings warnings = Warnings.open();
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            doesNotJoin(Map.of("cluster.meshPort", Integer.toString(taken.getLocalPort())));

            assertThat(warnings.with("cluster.host")).isEmpty();
        }
    }

    private static void doesNotJoin(Map<String, String> settings) {
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of("data.dir", TestDirectories.create(), "cluster.raft", "1"))
                .with(settings);
        assertThatThrownBy(() -> Vertx.builder()
                        .withClusterManager(new CarabinerClusterManager(options))
                        .buildClustered()
                        .await(30, TimeUnit.SECONDS))
                .hasMessageContaining("cluster.meshPort");
    }
}
