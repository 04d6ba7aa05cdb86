package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator forms a cluster, loses its majority, and gets it back with its leases. */
class BeginAnewIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Map<String, String> environment = Map.of("CARABINER_CLUSTER_NAME", "anew-it-" + UUID.randomUUID());
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final List<ChildProcess> started = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    private String url = "";

    @AfterEach
    void stop() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void beginAnew_afterTwoOfThreeWereKilled_keepsTheLeaseAndRaisesTheTokens() throws Exception {
        ChildProcess survivor = node(0, "--form");
        ChildProcess second = node(1);
        awaitReady(survivor); // Without --form, that would take the third member.
        url = survivor.out().get(0).replaceAll(".* http=(\\S+) .*", "$1");
        ChildProcess third = node(2);
        awaitReady(third);
        awaitState("whole");
        long kept = acquire("kept");
        assertThat(beginAnew(1).err()).anyMatch(line -> line.contains("the voters have a leader"));

        second.close();
        third.close();
        ChildProcess again = node(1);
        for (ChildProcess restarted : List.of(again, node(2))) {
            restarted.awaitError("waiting for an operator", TIMEOUT);
        }
        awaitState("lost");
        assertThat(beginAnew(0).out()).singleElement().asString().startsWith("begun anew as group ");
        awaitReady(again);

        assertThat(acquire("kept")).isEqualTo(kept);
        assertThat(acquire("next") >> 20).isGreaterThan(kept >> 20);
        assertThat(survivor.err()).anyMatch(line -> line.contains("member=\"n0\" reason=\"drill\" result=\"done\""));
    }

    private ChildProcess node(int index, String... more) {
        List<String> args = new ArrayList<>(List.of(
                "node",
                "--name",
                "n" + index,
                "--port",
                "0",
                "--cluster-port",
                "0",
                "--mesh-port",
                "" + ports.get(index)));
        ports.forEach(port -> args.addAll(List.of("--join", "127.0.0.1:" + port)));
        args.addAll(List.of(more));
        return start(args.toArray(String[]::new));
    }

    private ChildProcess start(String... args) {
        ChildProcess process = ChildProcess.start(directory, environment, args);
        started.add(process);
        return process;
    }

    private ChildProcess beginAnew(int status) throws InterruptedException {
        ChildProcess command = start("cluster", "--url", url, "--begin-anew", "n0", "--reason", "drill");
        assertThat(command.awaitExit(TIMEOUT))
                .as(() -> command.err().toString())
                .isEqualTo(status);
        return command;
    }

    private static void awaitReady(ChildProcess node) throws InterruptedException {
        node.awaitLine(line -> line.startsWith("carabiner ready "), TIMEOUT);
    }

    private void awaitState(String state) {
        TestCluster.awaitUntil(state, () -> send(HttpRequest.newBuilder(URI.create(url + "/v1/cluster")))
                .getJsonObject("raft")
                .getString("state")
                .startsWith(state));
    }

    /** Returns the token of a shared lease, which is the same when the request is repeated. */
    private long acquire(String leaseId) {
        JsonObject args = JsonObject.of("leaseId", leaseId, "mode", "shared", "ttl", 600_000, "wait", 10_000);
        JsonObject answer = new JsonObject();
        TestCluster.awaitUntil("a grant", () -> answer.mergeIn(
                        send(HttpRequest.newBuilder(URI.create(url + "/v1/locks/orders/acquire"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(args.encode()))))
                .containsKey("token"));
        return answer.getLong("token");
    }

    private JsonObject send(HttpRequest.Builder request) {
        return new JsonObject(http.sendAsync(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }
}
