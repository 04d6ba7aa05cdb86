package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import dev.carabiner.internal.settings.Manifest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page "Kubernetes" with {@link ManifestPods}, whose secrets come from the commands of that page. */
@SuppressWarnings("NullAway.Init")
final class ManifestIT {
    private static final String APPLICATION = "A Vert.x application";
    private static final String LEASE = "{\"leaseId\": \"kept\", \"ttl\": 900000}";

    @TempDir
    private static Path operator;

    @TempDir
    private Path folder;

    @AutoClose
    private ManifestPods pods;

    @BeforeAll
    static void createSecrets() throws Exception {
        Platform.assumeLoopbackAddresses();
        Platform.assumeBash4();
        Programs.require("curl");
        List<String> commands = Manifest.blocks("Kubernetes", "text");
        // The first block builds the image. The last one replaces the tokens, which the application needs too.
        ManifestPods.runCommands(
                operator, commands.get(1) + Manifest.blocks(APPLICATION, "text").get(0) + commands.get(2));
    }

    @BeforeEach
    void preparePods() {
        pods = new ManifestPods(operator, folder);
    }

    @Test
    void pods_serveAndAdmitOnlyWithTls() throws Exception {
        pods.start(0, 1, 2);

        assertThat(pods.curl(0, "http://carabiner:8080/v1/cluster").status()).isNotZero();
        for (String question : List.of("live", "ready")) {
            assertThat(pods.probe(0, question).status()).isZero();
        }
        String service = "carabiner.default";
        for (String name : List.of("carabiner", service, service + ".svc", service + ".svc.cluster.local")) {
            assertThat(pods.curl(1, "https://" + name + ":8080/v1/members").output())
                    .contains("carabiner-2");
        }
        assertThat(pods.curl(2, "https://localhost:8080/").output()).contains("<html");

        try (ChildProcess application = startApplication()) {
            application.awaitLine("counted 1"::equals, TestJvm.TIMEOUT);
        }

        pods.launch(ManifestIT::removeTls, 3);
        assertRefusedForItsTls(3);
        assertThat(members()).containsOnlyKeys("carabiner-0", "carabiner-1", "carabiner-2");
    }

    @Test
    void pods_findEachOtherByName_alsoAtAnotherAddress_andScaleToFive() throws Exception {
        pods.start(0, 1, 2);

        pods.process(1).close(); // Killed, as when its node is lost.
        pods.start(1);
        awaitThreeVoters();
        pods.start(3);
        // This member knows only the name of the service, which stands for all pods.
        pods.start(variables -> variables.put("CARABINER_CLUSTER_JOIN", ManifestPods.SERVICE + ":5901"), 4);

        Map<String, String> all =
                IntStream.range(0, 5).boxed().collect(Collectors.toMap(i -> "carabiner-" + i, pods::address));
        TestCluster.awaitUntil("all are members", () -> members().equals(all));
    }

    @Test
    void pods_allKilledAndBackAtOtherAddresses_becomeReadyWithTheirLeases() throws Exception {
        pods.start(0, 1, 2);
        long token = acquire();

        pods.close();
        pods.start(0, 1, 2);

        assertThat(pods.probe(1, "ready").status()).isZero();
        awaitRenewal(token);
    }

    @Test
    void podsWithoutTls_cannotRollToTheManifest_butKeepTheirLeasesInAFullRestart() throws Exception {
        pods.start(ManifestIT::removeTls, 0, 1, 2);
        long token = acquire();

        pods.delete(2);
        pods.launch(variables -> {}, 2);
        assertRefusedForItsTls(2);
        awaitRenewal(token);

        pods.delete(0, 1);
        pods.start(0, 1, 2);
        awaitRenewal(token);
    }

    private static void removeTls(Map<String, String> variables) {
        variables.keySet().removeIf(name -> name.contains("_TLS_"));
    }

    private void assertRefusedForItsTls(int ordinal) throws InterruptedException {
        ChildProcess pod = pods.process(ordinal);
        assertThat(pod.awaitExit(TestJvm.TIMEOUT)).isNotZero();
        assertThat(pod.err()).anyMatch(line -> line.startsWith("carabiner: ") && line.contains("cluster.tls"));
    }

    private long acquire() {
        awaitThreeVoters();
        String waiting = new JsonObject(LEASE).put("wait", 30_000).encode();
        return pods.call(0, "/v1/locks/orders/acquire", "--data", waiting).getLong("token");
    }

    private void awaitRenewal(long token) {
        TestCluster.awaitUntil(
                "the lease is renewed with its token",
                () -> pods.call(1, "/v1/locks/orders/renew", "--data", LEASE).getLong("token", 0L) == token);
    }

    private void awaitThreeVoters() {
        TestCluster.awaitUntil("all votes are taken", () -> {
            JsonObject raft = pods.call(0, "/v1/cluster").getJsonObject("raft");
            return raft.getString("state").startsWith("whole")
                    && raft.getJsonArray("voters").size() == 3;
        });
    }

    private Map<String, String> members() {
        return pods.call(0, "/v1/members").getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(
                        member -> member.getString("name"),
                        member -> member.getString("address").replaceAll(":\\d+$", "")));
    }

    /** Starts one pod of the page's Deployment. Its Hazelcast stays alone, on loopback. */
    private ChildProcess startApplication() throws IOException {
        Path hazelcast = Files.writeString(folder.resolve("cluster.xml"), """
                <hazelcast xmlns="http://www.hazelcast.com/schema/config">
                  <cluster-name>%s</cluster-name>
                  <properties>
                    <property name="hazelcast.socket.bind.any">false</property>
                    <property name="hazelcast.phone.home.enabled">false</property>
                  </properties>
                  <network>
                    <port>0</port>
                    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
                    <join><auto-detection enabled="false"/></join>
                  </network>
                </hazelcast>
                """.formatted(UUID.randomUUID()));
        List<String> words = TestJvm.java(TestJvm.programAndTests());
        words.addAll(List.of("-Dvertx.hazelcast.config=" + hazelcast, Application.class.getName()));
        ProcessBuilder command = ChildProcess.command(Map.of("JAVA_TOOL_OPTIONS", pods.resolverFlags()))
                .command(words);
        Manifest sample = Manifest.sample(APPLICATION);
        sample.environment("127.0.0.1", "shop")
                .forEach((name, value) -> command.environment().put(name, sample.mounted(value, operator, folder)));
        return ChildProcess.start(folder, command);
    }

    /** Counts once under a lock. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) {
            Vertx vertx = Vertx.builder()
                    .withClusterManager(new CarabinerClusterManager())
                    .buildClustered()
                    .await();
            long count = vertx.sharedData()
                    .withLock(
                            "orders",
                            TestJvm.TIMEOUT.toMillis(),
                            () -> vertx.sharedData().getCounter("orders").compose(Counter::incrementAndGet))
                    .await();
            System.out.println("counted " + count);
        }
    }
}
