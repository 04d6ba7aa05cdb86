package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the applications of {@code src/it/consumers}, each with the class path that Maven gives it.
 * The build has compiled them against the artifact as it would be installed.
 */
final class ConsumersIT {
    private static final Pattern WORKED = Pattern.compile("worked from (\\d+) to (\\d+)");

    private static final String NO_EFFECT = ".*the other remote settings have no effect";

    private final String cluster = "test-" + UUID.randomUUID();
    private final int firstPort = TestCluster.freePorts(1).remove();

    @TempDir
    Path logs;

    @Test
    void client_withNothingButCarabiner_locksAtAnEmbeddedMember() throws Exception {
        assertThat(ConsumerProcess.libraries("client"))
                .extracting(jar -> Path.of(jar).getFileName().toString())
                .allMatch(jar -> jar.matches(
                        "(carabiner|hash4j|microraft|pcollections|slf4j-api|snakeyaml|vertx-core|netty|jackson)-.*"));

        try (ConsumerProcess member =
                ConsumerProcess.start(logs, List.of("member"), joining(firstPort), "app.Member")) {
            String url = member.await(Pattern.compile("serves (\\S+)")).group(1);
            try (ConsumerProcess client = ConsumerProcess.start(logs, List.of("client"), Map.of(), "app.Job", url);
                    ConsumerProcess script =
                            ConsumerProcess.start(logs, List.of("client"), Map.of(), "app.Script", url)) {
                client.await(Pattern.compile("works with token \\d+"));
                script.await(Pattern.compile("works with token \\d+"));
                assertThat(script.text()).doesNotContain("SLF4J");
            }
        }
    }

    @Test
    void application_withItsOwnMapperAndLocale_changesNothingInCarabiner() throws Exception {
        try (ConsumerProcess application =
                ConsumerProcess.start(logs, List.of("member", "own-mapper"), joining(firstPort), "app.OwnMapper")) {
            assertThat(application.await(Pattern.compile("turn 2: \\d+ (.*)")).group(1))
                    .isEqualTo("{\"order\":{\"id\":42}}");
        }
    }

    @Test
    void dropIn_onVertx4_namesItsVersionAndTheClientJar() throws Exception {
        try (ConsumerProcess application = ConsumerProcess.start(logs, "drop-in", "vertx-4-5", "app.Nightly")) {
            application.await(Pattern.compile(
                    "IllegalStateException: Vert.x: 4.5.21 .expected: 5.1 or 5.2.*dev.carabiner:carabiner-client"));
        }
    }

    @Test
    void entries_withoutJackson_nameIt() throws Exception {
        String line = "IllegalStateException: class path: without com.fasterxml.jackson.core:jackson-core";
        List<String> jars = ConsumerProcess.libraries("drop-in").stream()
                .filter(jar -> !jar.contains("jackson-core"))
                .toList();
        String nobody = "ws://127.0.0.1:" + firstPort;

        try (ConsumerProcess entries = ConsumerProcess.start(logs, "client", jars, "app.Entries", nobody);
                ConsumerProcess dropIn = ConsumerProcess.start(logs, "drop-in", jars, "app.Nightly")) {
            for (String entry : List.of("member", "blocking", "async", "client")) {
                entries.await(Pattern.compile(entry + ": .*" + line));
            }
            dropIn.await(Pattern.compile(line));
        }
    }

    /** Three applications start at the same time beside a first one, and compete for the lock. */
    @Test
    void dropIn_withAnyLogLibrary_excludesTheOthersAndLogsThere() throws Exception {
        List<ConsumerProcess> applications = new ArrayList<>();
        try {
            applications.add(dropIn(firstPort, "drop-in"));
            applications.get(0).await(WORKED);
            for (String library : List.of("slf4j", "logback", "log4j2")) {
                applications.add(dropIn(TestCluster.freePorts(1).remove(), "drop-in", library));
            }

            List<MatchResult> turns = applications.stream()
                    .map(application -> application.await(WORKED))
                    .sorted(Comparator.comparing(turn -> turn.group(1)))
                    .toList();
            for (int i = 1; i < turns.size(); i++) {
                assertThat(turns.get(i).group(1))
                        .isGreaterThanOrEqualTo(turns.get(i - 1).group(2));
            }
            for (ConsumerProcess application : applications) {
                // Only java.util.logging calls the level WARNING.
                application.await(
                        Pattern.compile((application == applications.get(0) ? "WARNING: " : "WARN ") + NO_EFFECT));
                assertThat(application.text())
                        .as("routine lines of libraries")
                        .doesNotContain("is STARTED", "Status is set to");
            }
        } finally {
            applications.forEach(ConsumerProcess::close);
        }
    }

    @Test
    void dropIn_withLogback_warnsOfACrash_andNotOfALeave() throws Exception {
        Pattern warning = Pattern.compile("WARN \\S+ .* Removing connection to endpoint (\\S+) ");
        try (ConsumerProcess oldest = dropIn(firstPort, "drop-in", "logback")) {
            oldest.await(WORKED);
            try (ConsumerProcess leaver = dropIn(TestCluster.freePorts(1).remove(), "drop-in");
                    ConsumerProcess victim = dropIn(TestCluster.freePorts(1).remove(), "drop-in")) {
                leaver.await(WORKED);
                victim.await(WORKED);

                leaver.tell("");
                leaver.await(Pattern.compile("has left"));
                assertThat(oldest.text()).doesNotContainPattern(warning);
                victim.signal("KILL");

                String dead = oldest.await(warning).group(1);
                assertThat(warning.matcher(oldest.text()).results())
                        .allMatch(line -> line.group(1).equals(dead));
            }
        }
    }

    /** Also shows that members on both lines of Vert.x share a cluster. */
    @Test
    void applications_onVertx51WithEitherCore_lock() throws Exception {
        assertThat(String.join(" ", ConsumerProcess.libraries("vertx-5-1"))).doesNotContain("-5.2.");
        assertThat(String.join(" ", ConsumerProcess.libraries("vertx-5-1-core-5-2")))
                .contains("vertx-hazelcast-5.1.6", "vertx-core-5.2.5");

        try (ConsumerProcess member =
                ConsumerProcess.start(logs, List.of("vertx-5-1"), joining(firstPort), "app.Member")) {
            String url = member.await(Pattern.compile("serves (\\S+)")).group(1);
            try (ConsumerProcess client = ConsumerProcess.start(logs, List.of("client"), Map.of(), "app.Job", url);
                    ConsumerProcess mixed = dropIn(TestCluster.freePorts(1).remove(), "vertx-5-1-core-5-2")) {
                client.await(Pattern.compile("works with token \\d+"));
                mixed.await(WORKED);
            }
        }
    }

    @Test
    void launcher_withHooksOrAServiceFile_usesOurManagerAndKnowsTheClassesOfTheApplication() throws Exception {
        Pattern done = Pattern.compile("\\w+ holders? and \\S+");
        String[] args = {"app.Shop", "-cluster"};
        try (ConsumerProcess hooked =
                        ConsumerProcess.start(logs, List.of("launcher"), joining(firstPort), "app.Launcher", args);
                ConsumerProcess unchanged = ConsumerProcess.start(
                        logs,
                        List.of("service-file", "launcher"),
                        alone(),
                        "io.vertx.launcher.application.VertxApplication",
                        args)) {
            for (ConsumerProcess application : List.of(hooked, unchanged)) {
                assertThat(application.await(done).group()).startsWith("one holder and Order[number=7]");
                assertThat(application.text()).doesNotContain("stock HazelcastClusterManager");
            }
        }
    }

    @Test
    void modulePath_withTheFlagsOfThePage_worksAndOtherwiseNamesWhatIsMissing() throws Exception {
        String page = Files.readString(Path.of("src/site/markdown/cluster-manager.md"));
        String block = page.replaceFirst("(?s).*?```text\n(--add-modules.*?)\n```.*", "$1");
        List<String> flags = List.of(block.split("\\s+"));
        String main = "shop/shop.Main";

        try (ConsumerProcess member = ConsumerProcess.startModular(logs, "modular", flags, joining(firstPort), main);
                ConsumerProcess refused =
                        ConsumerProcess.startModular(logs, "modular", flags.subList(0, 2), alone(), main)) {
            refused.await(Pattern.compile("module path: .*--add-exports io.vertx.core/io.vertx.core.eventbus.impl="));
            member.await(Pattern.compile("locked and read Order\\[number=7]"));
            assertThat(member.text()).doesNotContain("default-cluster.xml", "multicast", "modular environment");
        }
    }

    /** The settings of a member that is a cluster of its own. */
    private Map<String, String> alone() {
        int port = TestCluster.freePorts(1).remove();
        return settings("test-" + UUID.randomUUID(), port, port);
    }

    private ConsumerProcess dropIn(int port, String... modules) throws IOException {
        Map<String, String> settings = joining(port);
        settings.put("CARABINER_REMOTE_PREFIX", "nightly/"); // So that there is a warning to log.
        return ConsumerProcess.start(logs, List.of(modules), settings, "app.Nightly");
    }

    /** The settings of one more member. The first one is the only voter, and the others find it. */
    private Map<String, String> joining(int port) {
        return settings(cluster, firstPort, port);
    }

    private static Map<String, String> settings(String name, int voterPort, int port) {
        Map<String, String> settings = new HashMap<>();
        settings.put("CARABINER_CLUSTER_NAME", name);
        settings.put("CARABINER_CLUSTER_JOIN", "127.0.0.1:" + voterPort);
        settings.put("CARABINER_CLUSTER_PORT", "0");
        settings.put("CARABINER_CLUSTER_MESH_PORT", Integer.toString(port));
        settings.put("CARABINER_HTTP_PORT", "0");
        if (port == voterPort) {
            settings.put("CARABINER_CLUSTER_RAFT", "1");
            settings.put("CARABINER_DATA_DIR", TestDirectories.create());
        }
        return settings;
    }
}
