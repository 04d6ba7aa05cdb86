package dev.carabiner;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.MapInterceptor;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.hazelcast.StockManagerWarning;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Does with our cluster manager what the manual and the tests of the stock one do with that. */
final class StockHabitsIT {
    private static final String WARNING = "uses the stock HazelcastClusterManager";

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(2));
    private final PlainMembers members = new PlainMembers(2, Map.of());
    private final Deque<Vertx> started = new ArrayDeque<>();
    private final List<HazelcastInstance> instances = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(vertx -> await(vertx.close()));
        instances.forEach(instance -> instance.getLifecycleService().terminate());
    }

    @CanIgnoreReturnValue
    private Vertx start(ClusterManager manager) {
        Vertx vertx = await(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered());
        started.push(vertx);
        return vertx;
    }

    /** Has Hazelcast find the members, as an application configures that. */
    private Config listingMembers(Config config, int index) {
        config.setClusterName(cluster);
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(ports.get(index)).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        // After this time, a member starts a cluster of its own.
        join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(index == 0 ? 1 : 30);
        ports.subList(0, index + 1).forEach(port -> join.getTcpIpConfig().addMember("127.0.0.1:" + port));
        return config;
    }

    private HazelcastInstance instance(int index) {
        Config config = listingMembers(new Config(), index);
        config.getMemberAttributeConfig()
                .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
        instances.add(Hazelcast.newHazelcastInstance(config));
        return instances.get(instances.size() - 1);
    }

    /** Settings with which the mesh dials no port but its own and those that Hazelcast tells it. */
    private static CarabinerOptions meshApart() {
        int port = TestCluster.freePorts(1).remove();
        return CarabinerOptions.defaults()
                .with(Map.of("cluster.meshPort", Integer.toString(port), "cluster.join", "127.0.0.1:" + port));
    }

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
        Vertx untouched = start(members.manager(Map.of()));
        CarabinerClusterManager manager = members.manager(Map.of());
        Config config = manager.loadConfig().setLiteMember(true).addMapConfig(new MapConfig("carts").setBackupCount(2));
        manager.setConfig(config);

        assertOneCluster(untouched, start(manager));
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
        Vertx untouched = start(members.manager(Map.of()));
        CarabinerClusterManager manager = members.manager(Map.of());
        Config config = manager.loadConfig();
        config.getNetworkConfig().setPort(ports.get(0));
        manager.setConfig(config);

        assertOneCluster(untouched, start(manager));
        assertThat(manager.getHazelcastInstance().getCluster().getLocalMember().getSocketAddress())
                .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(0)));
    }

    @Test
    void setConfig_withAListOfMembers_usesIt() {
        CarabinerClusterManager first = new CarabinerClusterManager(meshApart());
        first.setConfig(listingMembers(first.loadConfig(), 0));
        CarabinerClusterManager second = new CarabinerClusterManager(meshApart());
        second.setConfig(listingMembers(second.loadConfig(), 1));

        assertOneCluster(start(first), start(second));
        assertThat(second.getHazelcastInstance()
                        .getCluster()
                        .getLocalMember()
                        .getAddress()
                        .getPort())
                .isEqualTo(ports.get(1));
    }

    @Test
    void manager_withARunningHazelcast_comparesSettingsServesAndLeavesItRunning() {
        Vertx first = start(new CarabinerClusterManager(instance(0), meshApart()));
        HazelcastInstance second = instance(1);

        assertThatThrownBy(() ->
                        start(new CarabinerClusterManager(second, meshApart().with("locks.shards", "16"))))
                .cause()
                .hasMessageStartingWith("locks.shards: 16 (expected: ");
        Vertx other = start(new CarabinerClusterManager(second, meshApart()));
        assertOneCluster(first, other);
        await(other.close());

        assertThat(second.getMap("news").get("today")).isEqualTo("hello");
    }

    @Test
    void manager_whileHazelcastIsSlowToTellAddresses_formsNoSecondGroup() {
        Vertx first = start(new CarabinerClusterManager(instance(0), meshApart()));
        await(first.sharedData().getLockWithTimeout("shared", 30_000)).release();
        HazelcastInstance second = instance(1);
        String slow = second.getMap("__vertx.nodeInfo").addInterceptor(new SlowReads());

        try (Warnings warnings = Warnings.open()) {
            Vertx other = start(new CarabinerClusterManager(second, meshApart()));
            second.getMap("__vertx.nodeInfo").removeInterceptor(slow);
            assertOneCluster(first, other);
            assertThat(warnings.with("another group of this cluster")).isEmpty();
        }
    }

    private static final class SlowReads implements MapInterceptor {
        private static final long serialVersionUID = 1;

        @Override
        public Object interceptGet(Object value) {
            new CompletableFuture<>()
                    .completeOnTimeout("late", 600, TimeUnit.MILLISECONDS)
                    .join();
            return value;
        }

        @Override
        public Object interceptPut(Object old, Object value) {
            return value;
        }

        @Override
        public Object interceptRemove(Object value) {
            return value;
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public void afterPut(Object value) {}

        @Override
        public void afterRemove(Object value) {}
    }

    @Test
    void vertx_withTheStockManager_warnsOnceAndOtherwiseNever() {
        try (Warnings warnings = Warnings.open()) {
            Vertx alone = Vertx.vertx();
            started.push(alone);
            start(members.manager(Map.of()));
            assertThat(warnings.with(WARNING)).isEmpty();
            assertThat(alone.verticleFactories()).noneMatch(StockManagerWarning.class::isInstance);

            start(new HazelcastClusterManager(listingMembers(new Config(), 0)));
            assertThat(warnings.with(WARNING)).hasSize(1);
        }
    }
}
