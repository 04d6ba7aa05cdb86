package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.server.ServerConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Frees a member whose master dies while it joins. Hazelcast 5.7.0 would send its request to that
 * master for the rest of a round of joining. But it forgets the master if another member names a new
 * one, so this asks them. It is a listener only to get the node before that has joined.
 */
final class DeadMaster implements HazelcastInstanceAware, LifecycleListener {
    private static final long CHECK_INTERVAL_MILLIS = 500;

    private volatile Optional<Node> joining = Optional.empty();

    private DeadMaster() {}

    /** Runs {@code start}, which starts Hazelcast with this configuration. */
    static Future<Void> around(Vertx vertx, Config config, Supplier<Future<Void>> start) {
        DeadMaster watch = new DeadMaster();
        ListenerConfig listener = new ListenerConfig(watch);
        config.addListenerConfig(listener);
        long timer = vertx.setPeriodic(CHECK_INTERVAL_MILLIS, tick -> watch.joining.ifPresent(DeadMaster::check));
        return start.get().andThen(ended -> {
            vertx.cancelTimer(timer);
            config.getListenerConfigs().remove(listener);
        });
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        joining = HazelcastNode.of(hazelcast);
    }

    @Override
    public void stateChanged(LifecycleEvent event) {}

    /** Hazelcast puts an address that refuses connections on its blacklist. */
    private static void check(Node node) {
        ClusterServiceImpl cluster = node.getClusterService();
        Address master = cluster.getMasterAddress();
        if (master != null
                && !cluster.isJoined()
                && node.getJoiner() != null
                && node.getJoiner().isBlacklisted(master)) {
            node.getServer().getConnectionManager(EndpointQualifier.MEMBER).getConnections().stream()
                    .filter(connection -> !connection.isClient())
                    .map(ServerConnection::getRemoteAddress)
                    .filter(Objects::nonNull)
                    .forEach(cluster.getClusterJoinManager()::sendMasterQuestion);
        }
    }
}
