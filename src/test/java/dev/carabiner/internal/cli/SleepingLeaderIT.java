package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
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
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The leader of two members sleeps, as under the lid of a laptop, and wakes after the other one has
 * gone on alone. {@code -Dcarabiner.sleeps=N} runs that N times.
 */
class SleepingLeaderIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    /** Longer than the other member waits before it goes on alone. */
    private static final Duration SLEEP = Duration.ofSeconds(12);

    private final Map<String, String> environment = Map.of("CARABINER_CLUSTER_NAME", "sleep-it-" + UUID.randomUUID());
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(4));
    private final List<ChildProcess> members = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
    }

    static IntStream runs() {
        return IntStream.rangeClosed(1, Integer.getInteger("carabiner.sleeps", 1));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void leader_thatWakes_joinsTheOtherMember_whoseLeaseStands(int run) throws Exception {
        List.of(0, 1).forEach(this::start);
        for (ChildProcess member : members) {
            member.awaitStart(TIMEOUT);
        }
        awaitBothVote();
        int sleeper = "n0".equals(raft(0).getString("leader")) ? 0 : 1;
        int other = 1 - sleeper;

        members.get(sleeper).signal("STOP");
        long wakeNanos = System.nanoTime() + SLEEP.toNanos();
        awaitUntil("a grant", TIMEOUT, () -> post(other, "acquire", "kept").containsKey("token"));
        long token = post(other, "acquire", "kept").getLong("token");
        String group = raft(other).getString("group");
        awaitUntil("the end of the sleep", TIMEOUT, () -> System.nanoTime() - wakeNanos >= 0);
        members.get(sleeper).signal("CONT");
        awaitBothVote();

        for (int member : List.of(sleeper, other)) {
            assertThat(raft(member).getString("group")).as("run " + run).isEqualTo(group);
            assertThat(settled(member, "renew", "kept").getLong("token")).isEqualTo(token);
            assertThat(settled(member, "acquire", "rival").encode()).contains("\"held\"");
        }
    }

    private void start(int index) {
        members.add(ChildProcess.start(
                directory,
                environment,
                "node --name n%d --cluster-port 0 --port %d --mesh-port %d --join 127.0.0.1:%d --join 127.0.0.1:%d"
                        .formatted(index, ports.get(2 + index), ports.get(index), ports.get(0), ports.get(1))
                        .split(" ", -1)));
    }

    private void awaitBothVote() {
        awaitUntil("two voters of one group", TIMEOUT, () -> {
            List<JsonObject> views = List.of(raft(0), raft(1));
            return views.stream()
                                    .map(view -> view.getString("group"))
                                    .distinct()
                                    .count()
                            == 1
                    && views.stream().allMatch(view -> view.getString("state").startsWith("whole: two members"));
        });
    }

    private JsonObject raft(int member) {
        return send(request(member, "/v1/cluster")).getJsonObject("raft");
    }

    /** Repeats a request for as long as the member says to try again. */
    private JsonObject settled(int member, String operation, String leaseId) {
        JsonObject answer = new JsonObject();
        awaitUntil("an answer", TIMEOUT, () -> !answer.clear()
                .mergeIn(post(member, operation, leaseId))
                .encode()
                .contains("\"unavailable\""));
        return answer;
    }

    private JsonObject post(int member, String operation, String leaseId) {
        String args = JsonObject.of("leaseId", leaseId, "ttl", 600_000).encode();
        return send(request(member, "/v1/locks/orders/" + operation)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(args)));
    }

    private HttpRequest.Builder request(int member, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(2 + member) + path));
    }

    private JsonObject send(HttpRequest.Builder request) {
        return new JsonObject(http.sendAsync(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }
}
