package dev.carabiner.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.client.ClientHealth;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.hazelcast.HazelcastCluster;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBusOptions;

/**
 * Joins Vert.x to a cluster. Unlike the manager that it extends, it serves {@code getLock} from the
 * lock service, and replicates all counters with Raft. So a lock has one holder at a time, and
 * neither locks nor counters block a thread. The lock service starts at the first request for a
 * lock. A member that never requests a lock serves none, but may still be a voter.
 *
 * <p>With the setting {@code remote.members}, a cluster of its own serves the locks and counters.
 * The application then has no vote and no disk, so its processes may come and go. It keeps its own
 * Hazelcast for maps and the event bus, and starts even while that other cluster is down.
 *
 * <p>One instance joins once, and serves one Vert.x.
 *
 * <p>Needs Vert.x 5.1 or 5.2, and {@code vertx-hazelcast} 5.1.6 or 5.2.3 with Hazelcast 5.7.0. With
 * any other version, the constructor or joining fails with an {@link IllegalStateException} that
 * names the version found.
 *
 * <p>Unless the application configures Hazelcast, shared maps hold the application's own classes,
 * the value classes of the JDK, and the classes that {@code cluster.serializable} names. A put of
 * any other class fails.
 */
public final class CarabinerClusterManager extends HazelcastCluster {
    /**
     * Reads its settings from the environment, or from the file that the environment names. They
     * must say where the locks live, or joining fails: {@code remote.members}; or the voters in
     * {@code cluster.join}; or {@code data.dir} with {@code cluster.raft: 1}, for a process that is alone.
     *
     * <p>If the application has a Hazelcast configuration for the cluster manager of Vert.x
     * ({@code cluster.xml} in the class path, or the system property
     * {@code vertx.hazelcast.config}), this cluster manager uses it too. Settings from the
     * environment override it, and the settings that the lock service needs are added.
     *
     * <p>This constructor has no side effects and throws only beside unusable libraries, so a
     * service loader may call it. The settings are read when Vert.x joins, and joining fails if
     * they cannot be used.
     */
    public CarabinerClusterManager() {}

    /** Uses only these settings. Ignores the environment and, with a warning, a {@code cluster.xml}. */
    public CarabinerClusterManager(CarabinerOptions options) {
        super(options);
    }

    /**
     * Uses this Hazelcast configuration, but not its CP subsystem: a CP member count in it is taken
     * as {@code cluster.raft}. Settings that it cannot express come from the environment, as with
     * the constructor without arguments.
     *
     * @throws IllegalArgumentException if its CP member count is not 0, 3, 5 or 7
     */
    public CarabinerClusterManager(Config config) {
        super(config);
    }

    /**
     * Uses a Hazelcast member that the application has started, and leaves it running when Vert.x
     * closes. As with the manager of Vert.x, the member needs a unique value in its attribute
     * {@code __vertx.nodeId}. Settings of the lock service come from the environment.
     */
    public CarabinerClusterManager(HazelcastInstance hazelcast) {
        super(hazelcast);
    }

    /** Uses a Hazelcast member that the application has started, with these settings of the lock service. */
    public CarabinerClusterManager(HazelcastInstance hazelcast, CarabinerOptions options) {
        super(hazelcast, options);
    }

    /**
     * Checks whether a quorum serves locks and counters: that of this cluster, or of
     * {@code remote.members}. Takes no lock, completes within 2 s, and never fails. All processes
     * can turn {@code DOWN} together, so keep this out of liveness and readiness probes.
     */
    @Override
    public Future<ClientHealth> checkHealth() {
        return super.checkHealth();
    }

    /**
     * Adds what {@code cluster.tls} requires to {@code eventBus}, and returns it: TLS with
     * certificates on both sides. A cluster manager cannot do that by itself, as the event bus
     * exists before it does. If {@code cluster.tls} is set and this method was not called, joining
     * fails. If {@code cluster.tls} is not set, this method changes nothing.
     */
    @Override
    @CanIgnoreReturnValue
    public EventBusOptions secured(EventBusOptions eventBus) {
        return super.secured(eventBus);
    }

    /**
     * Returns a new copy of the configuration that this manager uses if it is given none: the
     * application's {@code cluster.xml}, or else what Carabiner's settings say, without multicast.
     * Change it, and pass it to {@link #setConfig}. Members find each other as they would have,
     * unless you turn on a discovery of Hazelcast in it.
     */
    @Override
    public Config loadConfig() {
        return super.loadConfig();
    }

    /**
     * Uses this configuration, as the constructor that takes one does. Has no effect on a Hazelcast
     * that the application has started.
     *
     * @throws IllegalStateException if a Vert.x has this manager already
     */
    @Override
    public void setConfig(Config config) {
        super.setConfig(config);
    }
}
