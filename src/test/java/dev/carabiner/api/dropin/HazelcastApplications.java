package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Up to three applications whose Hazelcast finds the members, on loopback and free ports. They find
 * their voters through {@code cluster.join}.
 */
final class HazelcastApplications implements AutoCloseable {
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final Deque<Vertx> started = new ArrayDeque<>();
    private final List<HazelcastInstance> instances = new ArrayList<>();
    private final ClusterSettings members;

    /** The first application that gets {@link #options} is the only voter. */
    HazelcastApplications() {
        this(1);
    }

    HazelcastApplications(int voters) {
        this.members = new ClusterSettings(voters, Map.of("cluster.name", cluster));
    }

    ClusterSettings settings() {
        return members;
    }

    int port(int index) {
        return ports.get(index);
    }

    @CanIgnoreReturnValue
    Vertx start(ClusterManager manager) {
        Vertx vertx = await(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered());
        closeLater(vertx);
        return vertx;
    }

    void closeLater(Vertx vertx) {
        started.push(vertx);
    }

    /** Has Hazelcast find the members, as an application configures that. */
    Config listingMembers(Config config, int index) {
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

    HazelcastInstance instance(int index) {
        Config config = listingMembers(new Config(), index);
        config.getMemberAttributeConfig()
                .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
        instances.add(Hazelcast.newHazelcastInstance(config));
        return instances.get(instances.size() - 1);
    }

    /** Returns the options of one more application: these settings, and a place for its locks unless they name one. */
    CarabinerOptions options(Map<String, String> settings) {
        return settings.containsKey("remote.members")
                ? CarabinerOptions.defaults().with(settings)
                : members.nextMember(settings);
    }

    /** Creates a manager that starts its Hazelcast itself. */
    CarabinerClusterManager manager(int index, Map<String, String> settings) {
        CarabinerClusterManager manager = new CarabinerClusterManager(options(settings));
        manager.setConfig(listingMembers(manager.loadConfig(), index));
        return manager;
    }

    /** Starts a Hazelcast, and creates a manager on it. */
    CarabinerClusterManager onInstance(int index, Map<String, String> settings) {
        return new CarabinerClusterManager(instance(index), options(settings));
    }

    @Override
    public void close() {
        started.forEach(vertx -> await(vertx.close()));
        instances.forEach(instance -> instance.getLifecycleService().terminate());
    }
}
