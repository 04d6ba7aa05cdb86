package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.Warnings;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.hazelcast.StockManagerWarning;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Does with our cluster manager what the manual and the tests of the stock one do with that. */
final class StockHabitsIT {
    private static final String WARNING = "uses the stock HazelcastClusterManager";

    private final PlainMembers members = new PlainMembers(2, Map.of());

    @AutoClose
    private final HazelcastApplications applications = new HazelcastApplications();

    private static void assertOneCluster(Vertx one, Vertx other) {
        Lock held = await(one.sharedData().getLockWithTimeout("shared", 30_000));
        assertThatThrownBy(() -> await(other.sharedData().getLockWithTimeout("shared", 100)))
                .hasMessageContaining("Timed out waiting to get lock shared");
        held.release();
        await(other.sharedData().getLockWithTimeout("shared", 30_000)).release();

        await(news(one).put("today", "hello"));
        assertThat(await(news(other).get("today"))).isEqualTo("hello");

        await(one.eventBus().consumer("echo", asked -> asked.reply("here")).completion());
        assertThat(await(other.eventBus().request("echo", "anyone?")).body()).isEqualTo("here");
    }

    private static AsyncMap<String, String> news(Vertx vertx) {
        return await(vertx.sharedData().getClusterWideMap("news"));
    }

    @Test
    void setConfig_withWhatWasLoadedAndChanged_joinsTheMembersThatItWouldHaveJoined() {
        Vertx untouched = applications.start(members.manager(Map.of()));
        CarabinerClusterManager manager = members.manager(Map.of());
        Config config = manager.loadConfig().setLiteMember(true).addMapConfig(new MapConfig("carts").setBackupCount(2));
        manager.setConfig(config);

        assertOneCluster(untouched, applications.start(manager));
        assertThat(manager.getConfig()).isSameAs(config);
        HazelcastInstance hazelcast = manager.getHazelcastInstance();
        assertThat(hazelcast.getCluster().getLocalMember().isLiteMember()).isTrue();
        assertThat(hazelcast.getConfig().getMapConfig("carts").getBackupCount()).isEqualTo(2);
        assertThat(hazelcast.getConfig().getAdvancedNetworkConfig().isEnabled())
                .as("the port serves members only")
                .isTrue();
        TestCluster.awaitUntil("the stock health check passes", hazelcast.getPartitionService()::isClusterSafe);
        assertThatThrownBy(() -> manager.setConfig(config)).hasMessageStartingWith("setConfig: too late");
    }

    @Test
    void setConfig_withAnotherPort_listensThereAndStillFindsTheOthers() {
        Vertx untouched = applications.start(members.manager(Map.of()));
        CarabinerClusterManager manager = members.manager(Map.of());
        Config config = manager.loadConfig();
        config.getNetworkConfig().setPort(applications.port(0));
        manager.setConfig(config);

        assertOneCluster(untouched, applications.start(manager));
        assertThat(manager.getHazelcastInstance().getCluster().getLocalMember().getSocketAddress())
                .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), applications.port(0)));
    }

    @Test
    void setConfig_withAListOfMembers_usesIt() {
        CarabinerClusterManager first = applications.manager(0, Map.of());
        CarabinerClusterManager second = applications.manager(1, Map.of());

        assertOneCluster(applications.start(first), applications.start(second));
        assertThat(second.getHazelcastInstance()
                        .getCluster()
                        .getLocalMember()
                        .getAddress()
                        .getPort())
                .isEqualTo(applications.port(1));
    }

    @Test
    void manager_withARunningHazelcast_comparesSettingsServesAndLeavesItRunning() {
        Vertx first = applications.start(applications.onInstance(0, Map.of()));
        HazelcastInstance second = applications.instance(1);

        assertThatThrownBy(() -> applications.start(
                        new CarabinerClusterManager(second, applications.options(Map.of("locks.shards", "16")))))
                .cause()
                .hasMessageStartingWith("locks.shards: 16 (expected: ");
        Vertx other = applications.start(new CarabinerClusterManager(second, applications.options(Map.of())));
        assertOneCluster(first, other);
        await(other.close());

        assertThat(second.getMap("news").get("today")).isEqualTo("hello");
    }

    @Test
    void vertx_withTheStockManager_warnsOnceAndOtherwiseNever() {
        try (Warnings warnings = Warnings.open()) {
            Vertx alone = Vertx.vertx();
            applications.closeLater(alone);
            applications.start(members.manager(Map.of()));
            assertThat(warnings.with(WARNING)).isEmpty();
            assertThat(alone.verticleFactories()).noneMatch(StockManagerWarning.class::isInstance);

            applications.start(new HazelcastClusterManager(applications.listingMembers(new Config(), 0)));
            assertThat(warnings.with(WARNING)).hasSize(1);
        }
    }
}
