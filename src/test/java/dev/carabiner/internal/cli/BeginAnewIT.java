package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestCluster.Node;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.ports.RaftStatus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator forms a cluster, loses its majority, and gets it back with its leases. */
class BeginAnewIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final String clusterName = "anew-it-" + UUID.randomUUID();
    private final NewToken admin = NewToken.of("ops", List.of("admin"), Optional.empty());
    private final NewToken viewer = NewToken.of("viewer", List.of("ring:read"), Optional.empty());
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(6));
    /** The address of each member, which its host name stands for. */
    private final List<String> hosts = new ArrayList<>(List.of("127.0.0.1", "127.0.0.2", "127.0.0.3"));

    private final List<ChildProcess> started = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void beginAnew_throughAMemberThatCameBackAtAnotherAddress_keepsTheLeaseAndRaisesTheTokens() throws Exception {
        Platform.assumeLoopbackAddresses();
        Files.writeString(directory.resolve("tokens.yaml"), "tokens:\n" + admin.yaml() + viewer.yaml());
        ChildProcess survivor = node(0, "127.0.0.1", "--form");
        ChildProcess second = node(1, "127.0.0.2");
        awaitReady(survivor); // Without --form, that would take the third member.
        ChildProcess third = node(2, "127.0.0.3");
        awaitReady(second);
        awaitReady(third);
        awaitState(0, "whole");
        long kept = acquire("kept");
        String id = get(0, "/v1/cluster").getString("clusterId");
        assertRefused(admin, 0, "n0", "member: n0, but the voters have a leader");

        second.close();
        third.close();
        awaitState(0, "lost: no quorum");
        assertThat(get(0, "/v1/cluster").getString("clusterId")).isNotNull().isEqualTo(id);
        ChildProcess again = node(1, "127.0.0.4");
        again.awaitError("no quorum", TIMEOUT);
        awaitState(0, "The state of n1 is lost. The leases are on disk. Start or reconnect n2");
        awaitState(1, "lost: no quorum");
        assertRefused(admin, 0, "n0", "the missing voters may still be running");

        node(2, "127.0.0.5").awaitError("waiting for an operator", TIMEOUT);
        for (int member = 0; member < 3; member++) {
            awaitState(member, "lost: waiting for an operator");
            assertThat(get(member, "/v1/cluster").getJsonObject("raft").getString("survivor"))
                    .isEqualTo("n0");
            assertThat(get(member, "/health/ready").getString("status"))
                    .as("at the first probe")
                    .isEqualTo(member == 0 ? "UP" : "DOWN");
        }
        assertThat(get(1, "/v1/members").getJsonObject("error").getString("code"))
                .isEqualTo("unavailable");
        assertRefused(viewer, 1, "n0", "expected: the scope admin");
        assertRefused(admin, 1, "n1", "member: n1 (expected: the surviving voter n0)");
        long beforeMillis = System.currentTimeMillis();
        runPrintedCommand(url(1), "n0");
        awaitReady(again);

        assertThat(get(1, "/v1/members").getLong("version"))
                .as("above the versions that only the lost voters had")
                .isGreaterThanOrEqualTo(beforeMillis);
        assertThat(acquire("kept")).isEqualTo(kept);
        assertThat(acquire("next") >> 20).isGreaterThan(kept >> 20);
        assertThat(again.err())
                .anyMatch(line -> line.matches(".*by=\"viewer\".* result=\"forbidden.*"))
                .anyMatch(line -> line.contains("member=\"n0\" reason=\"drill\" result=\"done\""));
        awaitState(1, "whole");
        assertThat(get(1, "/v1/cluster").getString("clusterId")).isEqualTo(id);
        assertThat(get(1, "/v1/cluster").getJsonObject("raft").fieldNames()).doesNotContain("survivor");
    }

    /** Follows the page Drop-in for getLock. */
    @Test
    void beginAnew_forApplicationsWithoutAPort_goesThroughATemporaryMember() throws Exception {
        try (TestCluster cluster = TestCluster.start(3, Map.of("cluster.raft", "3"))) {
            List<Node> applications = cluster.nodes();
            Node survivor = applications.get(0);
            String name = survivor.member().memberName();
            String join = applications.stream()
                    .map(each -> each.member().clusterAddress())
                    .collect(Collectors.joining(","));
            awaitWhole(survivor);
            assertThat(await(counter(survivor).addAndGet(7))).isEqualTo(7);
            await(lock(survivor)).release();

            List<Node> lost = applications.subList(1, 3);
            lost.parallelStream().forEach(cluster::kill);
            lost.forEach(cluster::forget);
            Node restarted = survivor;
            for (Node each : lost) {
                String port = each.member().clusterAddress().replaceAll(".*:", "");
                TestCluster.awaitUntil("the mesh has closed", () -> TestCluster.isFree(Integer.parseInt(port)));
                restarted = await(cluster.joinWithoutRegisters(Map.of("cluster.meshPort", port, "cluster.join", join)));
            }
            Future<Lock> waiting = lock(restarted);

            ChildProcess temporary = start(
                    Map.of(
                            "CARABINER_CLUSTER_NAME",
                            survivor.member().clusterName(),
                            "CARABINER_CLUSTER_JOIN",
                            join,
                            "CARABINER_CLUSTER_RAFT",
                            "3",
                            "CARABINER_CLUSTER_VOTE",
                            "false"),
                    "node",
                    "--name",
                    "rescue",
                    "--port",
                    "" + ports.get(3),
                    "--cluster-port",
                    "0",
                    "--mesh-port",
                    "0");
            temporary.awaitError("waiting for an operator", TIMEOUT);
            awaitState(0, "lost: waiting for an operator");
            assertThat(waiting.isComplete()).isFalse();
            runPrintedCommand(url(0), name);
            awaitReady(temporary);
            temporary.terminate();
            assertThat(temporary.awaitExit(TIMEOUT)).isZero();

            await(waiting).release();
            assertThat(await(counter(restarted).get())).isEqualTo(7);
            awaitWhole(survivor);
            lost.forEach(each -> await(each.vertx().close().otherwiseEmpty()));
        }
    }

    private static void awaitWhole(Node application) {
        awaitUntil("three voters", () -> application.member().raftStatus().state() == RaftStatus.State.WHOLE);
    }

    private static Counter counter(Node application) {
        return await(application.vertx().sharedData().getCounter("orders"));
    }

    private static Future<Lock> lock(Node application) {
        return application.vertx().sharedData().getLockWithTimeout("report", 2 * TIMEOUT.toMillis());
    }

    /** Starts a member with an empty directory at this address, and lets its host name stand for that. */
    private ChildProcess node(int index, String host, String... more) throws IOException {
        hosts.set(index, host);
        List<String> args =
                new ArrayList<>(List.of("node", "--name", "n" + index, "--host", host, "--cluster-port", "0"));
        args.addAll(List.of("--port", "" + ports.get(3 + index), "--mesh-port", "" + ports.get(index)));
        args.addAll(List.of("--data-dir", TestDirectories.create()));
        StringBuilder table = new StringBuilder("127.0.0.1 localhost\n");
        for (int member = 0; member < hosts.size(); member++) {
            args.addAll(List.of("--join", "n" + member + ".test:" + ports.get(member)));
            table.append(hosts.get(member) + " n" + member + ".test\n");
        }
        args.addAll(List.of(more));
        Path file = directory.resolve("hosts");
        Files.move(Files.writeString(directory.resolve("hosts.new"), table), file, StandardCopyOption.ATOMIC_MOVE);
        return start(
                Map.of(
                        // The JVM would keep each address for 30 s.
                        "JAVA_TOOL_OPTIONS",
                        "-Djdk.net.hosts.file=" + file + " -Dsun.net.inetaddr.ttl=1",
                        "CARABINER_CLUSTER_NAME",
                        clusterName,
                        "CARABINER_AUTH_MODE",
                        "tokens",
                        "CARABINER_AUTH_TOKENS",
                        directory.resolve("tokens.yaml").toString()),
                args.toArray(String[]::new));
    }

    private ChildProcess start(Map<String, String> environment, String... args) {
        ChildProcess process = ChildProcess.start(directory, environment, args);
        started.add(process);
        return process;
    }

    private String url(int member) {
        return "http://" + hosts.get(member) + ":" + ports.get(3 + member);
    }

    private void assertRefused(NewToken token, int member, String voter, String complaint) {
        CommandRun run = CommandRun.of(
                Map.of(), "cluster", "--url", url(member), "--credential", token.token(), "--begin-anew", voter);
        assertThat(run.status()).isNotZero();
        assertThat(run.err()).singleElement().asString().contains(complaint);
    }

    private void runPrintedCommand(String url, String voter) {
        List<String> shown = CommandRun.of(Map.of("CARABINER_URL", url), "cluster", "--credential", admin.token())
                .out();
        assertThat(shown).noneMatch(line -> line.contains(admin.token()));
        List<String> commands =
                shown.stream().filter(line -> line.contains("--begin-anew")).toList();
        assertThat(commands).singleElement().asString().endsWith(" cluster --url " + url + " --begin-anew " + voter);

        String printed = commands.get(0).substring(commands.get(0).indexOf("cluster --url"));
        CommandRun run = CommandRun.of(
                Map.of("CARABINER_CREDENTIAL", admin.token()), (printed + " --reason drill").split(" ", -1));
        assertThat(run.out())
                .as(run.err().toString())
                .singleElement()
                .asString()
                .startsWith("begun anew as group ");
    }

    private static void awaitReady(ChildProcess node) throws InterruptedException {
        node.awaitLine(line -> line.startsWith("carabiner ready "), TIMEOUT);
    }

    private void awaitState(int member, String words) {
        awaitUntil(words, () -> {
            try {
                return get(member, "/v1/cluster")
                        .getJsonObject("raft", new JsonObject())
                        .getString("state", "")
                        .contains(words);
            } catch (CompletionException notListening) {
                return false;
            }
        });
    }

    /** Returns the token of a shared lease, which is the same when the request is repeated. */
    private long acquire(String leaseId) {
        JsonObject args = JsonObject.of("leaseId", leaseId, "mode", "shared", "ttl", 600_000, "wait", 10_000);
        JsonObject answer = new JsonObject();
        awaitUntil(
                "a grant",
                () -> answer.mergeIn(send(HttpRequest.newBuilder(URI.create(url(0) + "/v1/locks/orders/acquire"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(args.encode()))))
                        .containsKey("token"));
        return answer.getLong("token");
    }

    private JsonObject get(int member, String path) {
        return send(HttpRequest.newBuilder(URI.create(url(member) + path)));
    }

    private JsonObject send(HttpRequest.Builder request) {
        request.header("Authorization", "Bearer " + admin.token()).timeout(TIMEOUT);
        return new JsonObject(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }
}
