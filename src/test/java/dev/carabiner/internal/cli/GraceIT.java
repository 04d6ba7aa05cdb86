package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.TIMEOUT;
import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is new or was begun anew grants nothing for a while, and each member says so. */
class GraceIT {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration DEFAULT_TTL = Duration.ofMinutes(10);
    private static final String REASON = "(?s).*grants no lock until its grace period ends in \\d+ s.*";

    private final String clusterName = "grace-it-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(6));
    private final List<ChildProcess> started = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void newCluster_inItsGrace_saysSoAtEachMemberAndToEachCaller() throws Exception {
        try (ThreeMembers members = ThreeMembers.start(3, 3, Map.of("locks.coldStartGrace", "10m"))) {
            LockOptions options = LockOptions.defaults();
            List<Future<?>> acquires = new ArrayList<>();
            for (int index = 0; index < 3; index++) {
                Carabiner member = members.member(index);
                String url = members.urls().get(index);
                awaitUntil("the grace at " + url, () -> cluster(url).containsKey("grace"));
                assertThat(cluster(url).getLong("grace")).isBetween(400_000L, 600_000L);
                JsonObject error = acquire(url, 1).getJsonObject("error");
                assertThat(error.getString("message")).matches(REASON);
                assertThat(error.getJsonObject("details").getLong("grace")).isBetween(400_000L, 600_000L);
                assertThat(CommandRun.of(Map.of(), "cluster", "--url", url).out())
                        .anyMatch(line -> line.startsWith("grace: ") && line.matches(REASON));
                acquires.add(member.locks().acquire("try", options.waitingFor(Duration.ZERO)));
                acquires.add(member.locks().acquire("wait", options.waitingFor(Duration.ofMillis(100))));
                acquires.add(member.vertx().sharedData().getLockWithTimeout("shared", 100));
            }

            CommandRun lock = CommandRun.of(
                    Map.of(), "lock", "--url", members.urls().get(0), "--no-wait", "orders", "--", "true");

            assertThat(lock.err()).singleElement().asString().matches(REASON);
            for (Future<?> acquire : acquires) {
                assertThat(await(acquire.map("granted").otherwise(Throwable::getMessage)))
                        .matches(REASON);
            }
        }
    }

    @Test
    void beginAnew_grantsNothingForTheDefaultTtl_evenAfterARestartOfAll() throws Exception {
        List.of(0, 1, 2).forEach(member -> node(member, "old"));
        awaitState(0, "whole");
        awaitUntil("a grant", () -> acquire(url(0), 5_000).containsKey("token"));
        kill(started.subList(1, 3));
        List.of(1, 2).forEach(member -> node(member, "new"));
        awaitState(0, "waiting for an operator");

        long endNanos = System.nanoTime() + DEFAULT_TTL.toNanos();
        CommandRun run = CommandRun.of(Map.of(), "cluster", "--url", url(0), "--begin-anew", "n0");
        assertThat(run.status()).as(run.err().toString()).isZero();
        awaitState(0, "whole");
        assertGraceLastsUntil(endNanos, url(1));

        kill(started);
        node(0, "old");
        List.of(1, 2).forEach(member -> node(member, "new"));
        awaitState(2, "whole");
        assertGraceLastsUntil(endNanos, url(2));
    }

    private void assertGraceLastsUntil(long endNanos, String url) {
        awaitUntil("a grace or a grant", () -> cluster(url).containsKey("grace") || isGranted(url));
        Duration left = Duration.ofMillis(cluster(url).getLong("grace", 0L));
        assertThat(left).isGreaterThan(Duration.ofNanos(endNanos - System.nanoTime()));
        // This wait outlasts the grace of a new cluster.
        awaitUntil("a decision", () -> {
            JsonObject response = acquire(url, 3_000);
            assertThat(response.fieldNames()).containsExactly("error");
            return response.getJsonObject("error").getString("code").equals("timeout");
        });
    }

    private boolean isGranted(String url) {
        return acquire(url, 1).containsKey("token");
    }

    private void node(int index, String disk) {
        List<String> args = new ArrayList<>(List.of("node", "--name", "n" + index, "--cluster-port", "0"));
        args.addAll(List.of("--port", "" + ports.get(3 + index), "--mesh-port", "" + ports.get(index)));
        ports.subList(0, 3).forEach(port -> args.addAll(List.of("--join", "127.0.0.1:" + port)));
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME",
                clusterName,
                "CARABINER_LOCKS_TTL_DEFAULT",
                DEFAULT_TTL.toSeconds() + "s",
                "CARABINER_DATA_DIR",
                directory.resolve(disk + index).toString());
        started.add(ChildProcess.start(directory, environment, args.toArray(String[]::new)));
    }

    private static void kill(List<ChildProcess> members) throws InterruptedException {
        members.forEach(ChildProcess::close);
        for (ChildProcess member : members) {
            assertThat(member.awaitExit(TIMEOUT)).isNotZero();
        }
    }

    private String url(int member) {
        return "http://127.0.0.1:" + ports.get(3 + member);
    }

    private void awaitState(int member, String words) {
        awaitUntil(
                words,
                START_TIMEOUT,
                () -> cluster(url(member))
                        .getJsonObject("raft", new JsonObject())
                        .getString("state", "")
                        .contains(words));
    }

    private JsonObject cluster(String url) {
        return send(HttpRequest.newBuilder(URI.create(url).resolve("/v1/cluster")));
    }

    /** Asks for a lock that is free. */
    private JsonObject acquire(String url, long waitMillis) {
        JsonObject args = JsonObject.of("leaseId", "a", "wait", waitMillis);
        return send(HttpRequest.newBuilder(URI.create(url).resolve("/v1/locks/" + UUID.randomUUID() + "/acquire"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(args.encode())));
    }

    /** Returns an empty object if the member is not listening yet. */
    private JsonObject send(HttpRequest.Builder request) {
        try {
            return new JsonObject(http.sendAsync(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body());
        } catch (CompletionException notListening) {
            return new JsonObject();
        }
    }
}
