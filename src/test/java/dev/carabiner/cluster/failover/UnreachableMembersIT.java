package dev.carabiner.cluster.failover;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.Member;
import dev.carabiner.TestJvm;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the only voter, so that nobody can take it out of the ring, and asks the other member through each way in. */
final class UnreachableMembersIT {
    private final ClusterSettings settings = new ClusterSettings(1, Map.of());

    @TempDir
    private Path folder;

    @Test
    void members_withoutAQuorum_showWhoIsGone_untilItReturns() throws Exception {
        int voterPort = settings.nextPort();
        try (ChildProcess voter = startVoter(voterPort)) {
            voter.awaitStart(TestJvm.TIMEOUT);
            CarabinerOptions options = settings.nextMember(Map.of("name", "app", "http.port", "0"));
            Carabiner member = await(Carabiner.join(new VertxOptions(), options));
            try {
                List<JsonObject> events = watchMembers(member);
                JsonObject before = await(get(member, "/v1/members"));
                assertThat(summary(before)).isEqualTo("quorum true: app true, voter true");
                long version = before.getLong("version");
                Future<JsonObject> polled = get(member, "/v1/members?wait=300000&version=" + version);
                assertThat(await(get(member, "/v1/ring?wait=500&version=" + version))
                                .getBoolean("quorum"))
                        .isTrue();

                voter.process().destroyForcibly().waitFor();

                assertThat(await(polled).getLong("version")).isEqualTo(version);
                assertThat(summary(polled.result())).contains("false");
                awaitEvent(events, "quorum false: app true, voter false");
                assertOutageIsShown(member);
                try (ChildProcess _ = startVoter(voterPort)) {
                    awaitEvent(events, "quorum true: app true, voter true");
                    assertThat(member.hasQuorum()).isTrue();
                    assertThat(member.members()).allMatch(member::isReachable);
                }
            } finally {
                await(member.close());
            }
        }
    }

    private void assertOutageIsShown(Carabiner member) throws InterruptedException {
        assertThat(summary(await(get(member, "/v1/members")))).isEqualTo("quorum false: app true, voter false");
        assertThat(await(get(member, "/v1/ring")).getBoolean("quorum")).isFalse();
        assertThat(member.hasQuorum()).isFalse();
        assertThat(member.members())
                .filteredOn(member::isReachable)
                .extracting(Member::name)
                .containsExactly("app");
        try (ChildProcess command = ChildProcess.start(folder, Map.of(), "members", "--url", member.http())) {
            assertThat(command.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(String.join("\n", command.out()))
                    .containsPattern("app +active .*\nvoter +unreachable .*\nNo quorum confirms this list");
        }
    }

    private ChildProcess startVoter(int meshPort) {
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME", settings.common().get("cluster.name"),
                "CARABINER_DATA_DIR", folder.resolve("voter").toString());
        String command = "node --name voter --raft 1 --port 0 --cluster-port 0 --mesh-port " + meshPort;
        return ChildProcess.start(folder, environment, command.split(" ", -1));
    }

    private static List<JsonObject> watchMembers(Carabiner member) {
        List<JsonObject> events = new CopyOnWriteArrayList<>();
        CarabinerClient client = await(CarabinerClient.connect(member.vertx(), member.http()));
        var _ = client.onEvent((event, data) -> {
            if (event.equals("members.changed")) {
                events.add(data);
            }
        });
        var _ = await(client.call("watch.start", JsonObject.of("topics", List.of("members"))));
        return events;
    }

    private static void awaitEvent(List<JsonObject> events, String summary) {
        awaitUntil(
                summary,
                TestJvm.TIMEOUT,
                () -> !events.isEmpty() && summary(events.getLast()).equals(summary));
    }

    private static String summary(JsonObject list) {
        List<String> members = list.getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .map(member -> member.getString("name") + " " + member.getBoolean("reachable"))
                .toList();
        return "quorum " + list.getBoolean("quorum") + ": " + String.join(", ", members);
    }

    private static Future<JsonObject> get(Carabiner member, String path) {
        HttpClient http = member.vertx().createHttpClient();
        return http.request(new RequestOptions().setAbsoluteURI(member.http() + path))
                .compose(request -> request.send().compose(HttpClientResponse::body))
                .map(body -> body.toJsonObject())
                .eventually(http::close);
    }
}
