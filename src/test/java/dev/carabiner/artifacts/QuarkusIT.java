package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.ChildProcess;
import dev.carabiner.DurableNodes;
import dev.carabiner.HttpMember;
import dev.carabiner.InitCluster;
import dev.carabiner.LockOptions;
import dev.carabiner.TestJvm;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the application of {@code src/it/quarkus} outside the checkout, and runs it. */
final class QuarkusIT {
    private static final String WORKS = "works with token ";

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = TestCluster.freePorts(1).remove();

    @TempDir
    private Path folder;

    private static Path built;

    @Test
    void application_withOnlyTheClientJar_keepsItsLockWhenTheLeaderIsKilled() throws Exception {

        assertThat(built.resolve("lib/main").toFile().list())
                .anyMatch(jar -> jar.startsWith("io.vertx.vertx-core-4.5."))
                .filteredOn(jar -> jar.contains("carabiner"))
                .containsExactly("dev.carabiner.carabiner-client-" + MavenRun.version() + ".jar");

        try (DurableNodes members = new DurableNodes(folder)) {
            members.start(0, 1, 2);
            members.awaitWhole();
            assertThat(members.at(0).acquire("ready", "test")).isPositive();
            String urls =
                    IntStream.range(0, 3).mapToObj(i -> members.at(i).url()).collect(Collectors.joining(","));
            try (ChildProcess application = start(urls, Map.of())) {
                application.awaitLine(line -> line.contains("Listening on"), TestJvm.TIMEOUT);
                CompletableFuture<HttpResponse<String>> billed = post("/orders/42");
                application.awaitLine(
                        line -> line.matches(WORKS + "\\d+ on vert.x-eventloop-thread-\\d+"), TestCluster.TIMEOUT);

                int leader = members.leader();
                members.kill(leader);
                HttpMember survivor = members.at((leader + 1) % 3);
                assertRefusedForMoreThanATtl(survivor);
                assertThat(post("/finish").get(60, TimeUnit.SECONDS).statusCode())
                        .isEqualTo(204);

                // After any loss of the lease, withLock would have failed.
                assertThat(billed.get(60, TimeUnit.SECONDS).body()).isEqualTo("billed 42");
                assertThat(survivor.acquire("orders%2F42", "next")).isGreaterThan(token(application));
                application.terminate();
                assertThat(application.awaitExit(TestCluster.TIMEOUT)).isEqualTo(143);
                assertThat(application.out()).anyMatch(line -> line.contains("stopped in"));
            }
        }
    }

    @Test
    void application_onAClusterFromInit_reportsHealthAndTimeouts_andReleasesAtSigterm() throws Exception {
        WebPage wellness = new WebPage(port, "/q/health/well");
        try (InitCluster cluster = new InitCluster(folder, Map.of());
                ChildProcess application = start(
                        cluster.urls(),
                        Map.of(
                                "CARABINER_CREDENTIAL",
                                cluster.token(),
                                "CARABINER_CACERT",
                                cluster.ca().toString()))) {
            application.awaitLine(line -> line.contains("Listening on"), TestJvm.TIMEOUT);
            cluster.start(0, 1, 2);
            wellness.await("^200");
            cluster.member(1).close();
            cluster.member(2).close();
            wellness.await("^503.*no quorum");
            assertThat(new WebPage(port, "/q/health/ready").read()).startsWith("200");
            cluster.start(1);
            wellness.await("^200");

            try (BlockingClient rival = BlockingClient.connect(cluster.options());
                    BlockingLease taken = rival.locks()
                            .acquire("orders/1", LockOptions.defaults().waitingFor(TestCluster.TIMEOUT))) {
                assertThat(post("/" + taken.lock()).get(60, TimeUnit.SECONDS).statusCode())
                        .isEqualTo(409);
                CompletableFuture<HttpResponse<String>> billed = post("/orders/brief");
                application.awaitLine(line -> line.startsWith(WORKS), TestCluster.TIMEOUT);
                application.terminate();
                assertThat(billed.get(60, TimeUnit.SECONDS).body()).isEqualTo("billed");
                assertThat(application.awaitExit(TestCluster.TIMEOUT)).isEqualTo(143);
                rival.locks().acquire("orders/brief").close();
            }
        }
    }

    @BeforeAll
    static void build(@TempDir Path outside) throws Exception {
        Path project = outside.resolve("application");
        MavenRun.copy(Path.of("src/it/quarkus"), project);
        var _ = MavenRun.apart(
                project,
                Path.of("target/it-repository"),
                "-Dcarabiner.version=" + MavenRun.version(),
                "-Dquarkus.analytics.disabled=true",
                // In parallel, two threads may download one POM into the same file.
                "-Dquarkus.bootstrap.blocking-task-runner=true",
                "package");
        built = project.resolve("target/quarkus-app");
    }

    private ChildProcess start(String urls, Map<String, String> environment) {
        List<String> command = TestJvm.java();
        command.removeIf(word -> word.startsWith("--add-"));
        command.addAll(List.of(
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                "-Dlocks.members=" + urls,
                "-jar",
                built.resolve("quarkus-run.jar").toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        return ChildProcess.start(folder, builder);
    }

    /** The time counts from when the cluster serves again, for a new owner begins each ttl anew. */
    private static void assertRefusedForMoreThanATtl(HttpMember member) {
        assertRefused(member);
        long endNanos =
                System.nanoTime() + LockOptions.defaults().ttl().plusSeconds(2).toNanos();
        TestCluster.awaitUntil("a whole ttl of refusals", Duration.ofMinutes(2), () -> {
            assertRefused(member);
            return System.nanoTime() - endNanos > 0;
        });
    }

    private static void assertRefused(HttpMember member) {
        assertThat(HttpMember.errorCode(
                        HttpMember.settled(() -> member.post("orders%2F42", "acquire", "rival-" + System.nanoTime()))))
                .isEqualTo("held");
    }

    private static long token(ChildProcess application) {
        return application.out().stream()
                .filter(line -> line.startsWith(WORKS))
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[3]))
                .findFirst()
                .orElseThrow();
    }

    private CompletableFuture<HttpResponse<String>> post(String path) {
        return http.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
