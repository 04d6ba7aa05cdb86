package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.TcpIpConfig;
import dev.carabiner.internal.settings.JoinAddress;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/**
 * Creates Vert.x's own cluster manager, to compare ours with in measurements. Its locks do not
 * exclude each other.
 */
public final class PlainVertx {
    private PlainVertx() {}

    /**
     * Creates a manager with the network and failure detection of these options. It has no mesh, so
     * Hazelcast listens at the port of that.
     */
    public static ClusterManager clusterManager(ParsedOptions options) {
        ParsedOptions plain = options.with(
                "cluster.port", Integer.toString(options.cluster().meshPort().number()));
        TcpIpConfig members = new TcpIpConfig()
                .setEnabled(true)
                .setConnectionTimeoutSeconds(1)
                .setMembers(options.cluster().join().stream()
                        .map(JoinAddress::toString)
                        .toList());
        // A subclass, which tells StockManagerWarning that this is on purpose.
        return new HazelcastClusterManager(HazelcastConfig.of(plain, members)) {};
    }
}
