package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.ChildProcess;
import dev.carabiner.client.ClientHealth.Status;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts {@code carabiner node} and applications whose maps have settings, in a cluster with one voter. */
@SuppressWarnings("NullAway.Init")
final class MapSettingsIT {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final String REFUSAL = "maps with settings: [carts] on ";

    private final String cluster = "test-" + UUID.randomUUID();
    private final int votersPort = TestCluster.freePorts(1).remove();
    private final HazelcastApplications applications = new HazelcastApplications();
    private final List<ChildProcess> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() throws InterruptedException {
        try {
            applications.close();
        } finally {
            for (ChildProcess node : nodes) {
                node.close();
                node.process().waitFor();
            }
        }
    }

    @Test
    void application_withSettings_leavesWhenTheVotingNodeComes() throws InterruptedException {
        CarabinerClusterManager early = withSettings(nonVoter());
        applications.start(early);
        HazelcastInstance hazelcast = early.getHazelcastInstance();

        startNode(voter()).awaitStart(START_TIMEOUT);

        awaitUntil(
                "the end of the application's Hazelcast",
                () -> !hazelcast.getLifecycleService().isRunning());
        assertThat(await(early.checkHealth())).asString().contains("DOWN", REFUSAL + "this member");
        assertGrants(applications.start(withoutSettings(nonVoter())));
    }

    @Test
    void application_withSettings_isRefusedBesideANode() throws InterruptedException {
        startNode(voter()).awaitStart(START_TIMEOUT);

        assertThatThrownBy(() -> applications.start(withSettings(nonVoter())))
                .hasMessageContainingAll(REFUSAL + "this member", "remote.members");

        assertGrants(applications.start(withoutSettings(nonVoter())));
    }

    @Test
    void node_withoutAVote_joinsButHoldsNoEntries_andAllApplicationsStay() throws InterruptedException {
        List<CarabinerClusterManager> managers =
                List.of(withSettings(voter()), withoutSettings(nonVoter()), withSettings(nonVoter()));
        managers.forEach(applications::start);

        startNode(nonVoter()).awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);

        assertThat(managers.get(0).getHazelcastInstance().getCluster().getMembers())
                .extracting(Member::isLiteMember)
                .containsExactly(false, false, false, true);
        for (CarabinerClusterManager manager : managers) {
            awaitUntil("health", () -> await(manager.checkHealth()).status() == Status.UP);
        }
    }

    @Test
    void node_thatMayVote_isRefusedBesideAVoterWithSettings() throws InterruptedException {
        Map<String, String> first = new HashMap<>(voter());
        Map<String, String> second = new HashMap<>(member(
                TestCluster.freePorts(1).remove(),
                "data.dir",
                directory.resolve("node").toString()));
        List.of(first, second).forEach(member -> member.put("cluster.raft", "3"));
        CarabinerClusterManager application = withSettings(first);
        applications.start(application);

        ChildProcess node = startNode(second);

        node.awaitError(REFUSAL + "the member at 127.0.0.1:", START_TIMEOUT);
        assertThat(node.awaitExit(START_TIMEOUT)).isNotZero();
        assertThat(application.getHazelcastInstance().getLifecycleService().isRunning())
                .isTrue();
    }

    private static void assertGrants(Vertx application) {
        assertThat(await(application.sharedData().getLockWithTimeout("free", 30_000)))
                .isNotNull();
    }

    private Map<String, String> voter() {
        return member(votersPort, "data.dir", directory.resolve("voter").toString());
    }

    private Map<String, String> nonVoter() {
        return member(TestCluster.freePorts(1).remove(), "cluster.vote", "false");
    }

    private Map<String, String> member(int meshPort, String key, String value) {
        return Map.ofEntries(
                Map.entry("cluster.name", cluster),
                Map.entry("cluster.raft", "1"),
                Map.entry("cluster.join", "127.0.0.1:" + votersPort),
                Map.entry("cluster.port", TestCluster.freePorts(1).remove().toString()),
                Map.entry("cluster.meshPort", Integer.toString(meshPort)),
                Map.entry("cluster.expelAfter", "60s"),
                Map.entry(key, value));
    }

    private static CarabinerClusterManager withoutSettings(Map<String, String> member) {
        return new CarabinerClusterManager(CarabinerOptions.defaults().with(member));
    }

    private static CarabinerClusterManager withSettings(Map<String, String> member) {
        CarabinerClusterManager manager = withoutSettings(member);
        manager.setConfig(manager.loadConfig()
                .addMapConfig(new MapConfig("carts").setTimeToLiveSeconds(2))
                .addMapConfig(new MapConfig("plain")));
        return manager;
    }

    private ChildProcess startNode(Map<String, String> member) {
        Map<String, String> environment =
                new HashMap<>(Map.of("CARABINER_HTTP_PORT", "0", "XDG_STATE_HOME", directory.toString()));
        member.forEach((key, value) -> environment.put(LockHolder.variable(key), value));
        ChildProcess node = ChildProcess.start(directory, environment, "node");
        nodes.add(node);
        return node;
    }
}
