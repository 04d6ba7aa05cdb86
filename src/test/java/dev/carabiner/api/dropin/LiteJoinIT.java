package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.Carabiner;
import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests who joins Hazelcast as a lite member, and what it is afterward. {@code SlowLinkIT} shows why. */
final class LiteJoinIT {
    private final PlainMembers members = new PlainMembers(2, Map.of());

    @AutoClose
    private final HazelcastApplications applications = new HazelcastApplications();

    @Test
    void join_asALiteMember_isOnlyForAnApplicationWithoutAConfigOfItsOwn() {
        HazelcastInstance first = start(members.manager(Map.of()));
        List<Member> joined = new CopyOnWriteArrayList<>();
        first.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                joined.add(event.getMember());
            }
        });

        HazelcastInstance application = start(members.manager(Map.of()));
        assertThat(application.getCluster().getMembers()).hasSize(2).noneMatch(Member::isLiteMember);
        applications.start(withPassedConfig());
        applications.closeLater(
                await(Carabiner.join(new VertxOptions(), members.settings().nextMember(Map.of())))
                        .vertx());

        awaitUntil("three events", () -> joined.size() == 3);
        assertThat(joined).map(Member::isLiteMember).containsExactly(true, false, false);
    }

    @Test
    void application_thatClosesVertx_leavesNoShutdownHook() throws ReflectiveOperationException {
        long before = exitHooks();
        Vertx vertx = applications.start(members.manager(Map.of()));
        assertThat(exitHooks()).isEqualTo(before + 1);

        await(vertx.close());

        assertThat(exitHooks()).isEqualTo(before);
    }

    @Test
    void application_promotedLateAsTheOldestMember_writesBackups() {
        CarabinerClusterManager first = members.manager(Map.of());
        Vertx leaving = applications.start(first);
        changeState(first.getHazelcastInstance(), ClusterState.NO_MIGRATION);
        HazelcastInstance late = start(members.manager(Map.of()));
        HazelcastInstance other = start(withPassedConfig());
        await(leaving.close());
        awaitUntil("two members", () -> late.getCluster().getMembers().size() == 2);
        assertThat(late.getCluster().getLocalMember().isLiteMember()).isTrue();

        changeState(late, ClusterState.ACTIVE);
        awaitUntil(
                "a promotion, and its migrations",
                () -> !late.getCluster().getLocalMember().isLiteMember()
                        && late.getPartitionService().getPartitions().stream()
                                .anyMatch(part ->
                                        late.getCluster().getLocalMember().equals(part.getOwner()))
                        && late.getPartitionService().isClusterSafe());
        IntStream.range(0, 100).forEach(key -> late.getMap("carts").set(key, ""));

        assertThat(Stream.of(late, other)
                        .mapToLong(
                                each -> each.getMap("carts").getLocalMapStats().getBackupEntryCount())
                        .sum())
                .isEqualTo(100);
    }

    private static long exitHooks() throws ReflectiveOperationException {
        Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
        hooks.setAccessible(true);
        return ((Map<?, ?>) hooks.get(null))
                .keySet().stream()
                        .filter(hook -> ((Thread) hook).getName().equals("carabiner-exit"))
                        .count();
    }

    private static void changeState(HazelcastInstance hazelcast, ClusterState state) {
        awaitUntil("the state " + state, () -> {
            try {
                hazelcast.getCluster().changeClusterState(state);
                return true;
            } catch (IllegalStateException partitionsAreChanging) {
                return false;
            }
        });
    }

    private HazelcastInstance start(CarabinerClusterManager manager) {
        applications.start(manager);
        return manager.getHazelcastInstance();
    }

    private CarabinerClusterManager withPassedConfig() {
        CarabinerClusterManager manager = members.manager(Map.of());
        manager.setConfig(manager.loadConfig());
        return manager;
    }
}
