package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MemberAddressProviderConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.instance.ProtocolType;
import dev.carabiner.internal.settings.ParsedOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Creates our Hazelcast configuration: reachable for members only, and quiet. A property that the
 * application has set, in its file or as a system property, wins over ours.
 */
final class HazelcastConfig {
    /** How many ports, from the default one on, a member tries. */
    private static final int PORTS = 20;

    /** The property of Hazelcast that names the library to which it logs. */
    private static final String LOGGING_TYPE = "hazelcast.logging.type";

    private HazelcastConfig() {}

    /** Creates the configuration of a member that is no application's. */
    static Config of(ParsedOptions options, TcpIpConfig discovery) {
        return of(options, discovery, new OwnClasses());
    }

    /**
     * Creates the configuration. Resolves {@code cluster.host}, and blocks during that.
     *
     * @param discovery knows where other members are
     */
    static Config of(ParsedOptions options, TcpIpConfig discovery, OwnClasses own) {
        return withoutNetwork(options, own).setAdvancedNetworkConfig(network(options.cluster(), discovery));
    }

    /** The caller must set the network: Hazelcast's default has multicast. */
    static Config withoutNetwork(ParsedOptions options, OwnClasses own) {
        Config config = new Config();
        config.setClusterName(options.cluster().name());
        ReadableClasses.restrict(config, options.serializable(), own);
        config.getMetricsConfig().setEnabled(false);
        config.getJetConfig().setEnabled(false);
        vertxMaps(config);
        addProperties(config, options);
        return config;
    }

    /**
     * Adds what the lock service needs to the configuration of an application, and returns it.
     * Carabiner's own settings override those of the application where both are set. All else
     * stays: discovery, addresses, groups, maps, serialization, and timeouts.
     *
     * @param discovery knows where other members are; empty if Hazelcast finds them as the
     *     application has configured it
     */
    static Config complete(Config own, ParsedOptions options, Optional<TcpIpConfig> discovery) {
        ParsedOptions.Cluster cluster = options.cluster();
        if (options.isSet("cluster.name")) {
            own.setClusterName(cluster.name());
        }
        Endpoint endpoint = Endpoint.of(own);
        if (options.isSet("cluster.host")) {
            endpoint.address().setEnabled(true).setImplementation(OneAddress.resolve(cluster.host()));
        }
        if (cluster.port().named()) {
            endpoint.port().accept(cluster.port().number());
        }
        discovery.ifPresent(members -> endpoint.join().accept(join(members)));
        withoutConsensus(own);
        vertxMaps(own);
        addProperties(own, options);
        return own;
    }

    /** Makes Hazelcast find these members, and listen on {@code cluster.host} as the mesh does. */
    static void discover(Config own, ParsedOptions.Cluster cluster, TcpIpConfig discovery) {
        Endpoint endpoint = Endpoint.of(own);
        if (!endpoint.address().isEnabled()) {
            endpoint.address().setEnabled(true).setImplementation(OneAddress.resolve(cluster.host()));
        }
        endpoint.join().accept(join(discovery));
    }

    private static void addProperties(Config own, ParsedOptions options) {
        Config ours = new Config();
        membership(ours, options.expelAfter());
        quiet(ours);
        addMissing(own, ours);
        // A property may have overridden the setting.
        if (options.expelAfter().equals(ExpelLimit.OF_A_NODE)
                && ExpelLimit.of(own).equals(ExpelLimit.OF_A_NODE)) {
            addMissing(own, shortTimeouts());
        }
    }

    private static void addMissing(Config own, Config ours) {
        ours.getProperties().stringPropertyNames().stream()
                .filter(name -> !isSet(own, name))
                .forEach(name -> own.setProperty(name, ours.getProperty(name)));
    }

    private static boolean isSet(Config own, String name) {
        return own.getProperty(name) != null || System.getProperty(name) != null;
    }

    /**
     * The places of the address settings. They depend on the form that the application has chosen.
     */
    private record Endpoint(MemberAddressProviderConfig address, IntConsumer port, Consumer<JoinConfig> join) {
        static Endpoint of(Config config) {
            AdvancedNetworkConfig advanced = config.getAdvancedNetworkConfig();
            if (!advanced.isEnabled()) {
                NetworkConfig plain = config.getNetworkConfig();
                return new Endpoint(
                        plain.getMemberAddressProviderConfig(),
                        number -> plain.setPort(number).setPortAutoIncrement(false),
                        plain::setJoin);
            }
            return new Endpoint(
                    advanced.getMemberAddressProviderConfig(),
                    number -> advanced.getEndpointConfigs().values().stream()
                            .filter(ServerSocketEndpointConfig.class::isInstance)
                            .map(ServerSocketEndpointConfig.class::cast)
                            .filter(each -> each.getProtocolType() == ProtocolType.MEMBER)
                            .forEach(each -> each.setPort(number).setPortAutoIncrement(false)),
                    advanced::setJoin);
        }
    }

    // With the advanced form a port serves exactly one protocol. The plain form also serves the
    // client protocol, through which any client that connects can read memory of the member and run
    // code in it.
    static AdvancedNetworkConfig network(ParsedOptions.Cluster cluster, TcpIpConfig discovery) {
        ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig()
                .setPort(cluster.port().number())
                .setPortAutoIncrement(!cluster.port().named())
                .setPortCount(PORTS)
                .setReuseAddress(true);
        AdvancedNetworkConfig network =
                new AdvancedNetworkConfig().setEnabled(true).setMemberEndpointConfig(endpoint);
        // Do not use setInterfaces: it keeps host names to join only if they resolve to this
        // very host.
        network.getMemberAddressProviderConfig().setEnabled(true).setImplementation(OneAddress.resolve(cluster.host()));
        return network.setJoin(join(discovery));
    }

    private static JoinConfig join(TcpIpConfig discovery) {
        JoinConfig join = new JoinConfig();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        return join.setTcpIpConfig(discovery);
    }

    /** Turns off Hazelcast's CP subsystem, which Carabiner does without. */
    static void withoutConsensus(Config config) {
        config.getCPSubsystemConfig().setCPMemberCount(0).setGroupSize(0);
    }

    // The same as in the default configuration of vertx-hazelcast.
    private static void vertxMaps(Config config) {
        String consumers = "__vertx.subs";
        if (!config.getMultiMapConfigs().containsKey(consumers)) {
            config.addMultiMapConfig(new MultiMapConfig(consumers)
                    .setBackupCount(1)
                    .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        }
        Stream.of("__vertx.haInfo", "__vertx.nodeInfo")
                .filter(map -> !config.getMapConfigs().containsKey(map))
                .forEach(map -> config.addMapConfig(new MapConfig(map).setBackupCount(1)));
    }

    private static void membership(Config config, Duration expelAfter) {
        // Often enough for a member with the shortest limit.
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        config.setProperty("hazelcast.max.no.heartbeat.seconds", Long.toString(expelAfter.toSeconds()));
        config.setProperty("hazelcast.member.list.publish.interval.seconds", "10");
        // Merge soon: until then, the event bus is split.
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "2");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "2");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.connect.all.wait.seconds", "10");
    }

    /** For a cluster of nodes. Each of these could undo a write of an application, or fail its call. */
    private static Config shortTimeouts() {
        Config config = new Config();
        // If members see some but not all of the others, the largest fully connected group goes on.
        config.setProperty("hazelcast.partial.member.disconnection.resolution.heartbeat.count", "3");
        config.setProperty("hazelcast.operation.call.timeout.millis", "5000");
        config.setProperty("hazelcast.operation.backup.timeout.millis", "2000");
        // The pauses between retries grow to half a second: some 15 s in all, and not two minutes.
        config.setProperty("hazelcast.invocation.max.retry.count", "40");
        // A migration whose message was lost blocks its partition, by default for five minutes.
        config.setProperty("hazelcast.partition.migration.timeout", "15");
        config.setProperty("hazelcast.graceful.shutdown.max.wait", "8");
        config.setProperty("hazelcast.max.join.seconds", "60");
        return config;
    }

    private static void quiet(Config config) {
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        // A thread that logs how much memory is used. Members have metrics for that.
        config.setProperty("hazelcast.health.monitoring.level", "OFF");
        if (System.getProperty(LOGGING_TYPE) == null) {
            loggingType(System.LoggerFinder.getLoggerFinder().getClass().getName())
                    .map(library -> PlatformLoggers.install().orElse(library))
                    .ifPresent(type -> config.setProperty(LOGGING_TYPE, type));
        }
    }

    /**
     * Lets this instance log to where the loggers of the platform write, as all of Carabiner does.
     *
     * @param loggerFinder the class that provides those loggers
     * @return the library behind them, as Hazelcast calls it; empty if it is
     *     {@code java.util.logging}, which Hazelcast uses anyway, or one that Hazelcast
     *     does not know
     */
    static Optional<String> loggingType(String loggerFinder) {
        if (loggerFinder.startsWith("org.slf4j.")) {
            return Optional.of("slf4j");
        }
        return loggerFinder.startsWith("org.apache.logging.log4j.") ? Optional.of("log4j2") : Optional.empty();
    }
}
