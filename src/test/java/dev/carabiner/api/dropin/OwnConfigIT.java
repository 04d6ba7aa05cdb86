package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.api.dropin.ConfiguredApplication.Way;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.hazelcast.ClusterMember;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests where the locks live for applications that configure Hazelcast themselves, in each of the ways. */
final class OwnConfigIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void threeVoters_inTheJoinList_shareLocksAndCounters(Way way) throws Exception {
        try (HazelcastApplications applications = new HazelcastApplications(3)) {
            List<Vertx> others = List.of(start(applications, way, 0), start(applications, way, 1));
            Map<String, String> settings = new HashMap<>(applications.settings().common());
            settings.put(
                    "cluster.meshPort", Integer.toString(applications.settings().nextPort()));
            settings.put("cluster.host", "127.0.0.1");

            try (ChildProcess third = ConfiguredApplication.start(folder, way, config(applications, 2), settings)) {
                assertThat(outcome(third)).isEqualTo(ConfiguredApplication.HELD);

                for (int i = 0; i < others.size(); i++) {
                    Vertx other = others.get(i);
                    assertHeldElsewhere(other);
                    assertThat(count(other)).isEqualTo(i + 1);
                    awaitUntil(
                            "three voters",
                            () -> ClusterMember.of(other).raftStatus().members() == 3);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void threeVoters_withoutAJoinList_areRefused(Way way) throws Exception {
        try (HazelcastApplications applications = new HazelcastApplications();
                ChildProcess voter = ConfiguredApplication.start(
                        folder, way, config(applications, 0), Map.of("cluster.raft", "3"))) {
            assertThat(outcome(voter)).contains("cluster.join: not set (expected: the hosts of the voters");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_XML", "CONFIG"})
    void cpMemberCount_withoutAJoinList_isRefusedAsSoManyVoters(Way way) throws Exception {
        try (HazelcastApplications applications = new HazelcastApplications()) {
            Config config = config(applications, 0);
            config.getCPSubsystemConfig().setCPMemberCount(3);

            try (ChildProcess voter = ConfiguredApplication.start(folder, way, config, Map.of())) {
                assertThat(outcome(voter)).contains("cluster.join: not set (expected: the hosts of the voters");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void secondOnlyVoter_thatOnlyHazelcastFinds_isRefused(Way way) throws Exception {
        try (HazelcastApplications applications = new HazelcastApplications()) {
            Vertx first = start(applications, way, 0);
            assertThat(count(first)).isEqualTo(1);

            try (ChildProcess second = ConfiguredApplication.start(
                    folder, way, config(applications, 1), Map.of("cluster.raft", "1", "cluster.meshPort", "0"))) {
                assertThat(outcome(second))
                        .contains("data.dir: the member at 127.0.0.1:" + applications.port(0) + " is the only voter");
                assertThat(count(first)).isEqualTo(2);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void remoteMembers_serveTheLocks(Way way) throws Exception {
        try (ThreeMembers node = ThreeMembers.start(1, 0, Map.of());
                HazelcastApplications applications = new HazelcastApplications()) {
            Map<String, String> settings =
                    Map.of("remote.members", node.member(0).http(), "data.dir", "");
            CarabinerClusterManager first = applications.manager(
                    0, Map.of("remote.members", node.member(0).http()));
            Vertx other = applications.start(first);

            try (ChildProcess second = ConfiguredApplication.start(folder, way, config(applications, 1), settings)) {
                assertThat(outcome(second)).isEqualTo(ConfiguredApplication.HELD);
                assertHeldElsewhere(other);
                assertThat(first.getNodes()).hasSize(2);
            }
        }
    }

    @Test
    void manager_withANumberOfRaftMembersThatIsNone_throws() {
        Config config = new Config();
        config.getCPSubsystemConfig().setCPMemberCount(4);

        assertThatThrownBy(() -> new CarabinerClusterManager(config))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("cluster.raft: 4 (expected: ");
    }

    /** Starts an application in this JVM. Only one on its own instance has no attributes that tell its settings. */
    private static Vertx start(HazelcastApplications applications, Way way, int index) {
        return applications.start(
                way == Way.OWN_INSTANCE
                        ? applications.onInstance(index, Map.of())
                        : applications.manager(index, Map.of()));
    }

    private static Config config(HazelcastApplications applications, int index) {
        return applications.listingMembers(new Config(), index);
    }

    private static String outcome(ChildProcess application) throws InterruptedException {
        Predicate<String> isOutcome =
                line -> line.equals(ConfiguredApplication.HELD) || line.startsWith(ConfiguredApplication.FAILED);
        application.awaitLine(isOutcome, TestJvm.TIMEOUT);
        return application.out().stream().filter(isOutcome).findFirst().orElseThrow();
    }

    private static void assertHeldElsewhere(Vertx application) {
        await(application.sharedData().getLockWithTimeout("free", 30_000)).release();
        assertThatThrownBy(() -> await(application.sharedData().getLockWithTimeout(ConfiguredApplication.LOCK, 100)))
                .hasMessageContaining("Timed out waiting to get lock " + ConfiguredApplication.LOCK);
    }

    private static long count(Vertx application) {
        return await(application.sharedData().getCounter("votes").compose(Counter::incrementAndGet));
    }
}
