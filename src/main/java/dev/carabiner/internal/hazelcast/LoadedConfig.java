package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.TcpIpConfig;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.Optional;

/**
 * The configuration that {@code loadConfig()} returns, for the application to change and pass back.
 * Passed back unchanged, it has the same effect as passing none, but for {@link LiteJoin}.
 *
 * <p>Where the mesh would find the other members, it has every discovery of Hazelcast turned off,
 * and a mark. The mesh finds them if the application turns none on. Its network is in the plain
 * form, because that is the one which applications change.
 */
final class LoadedConfig {
    private static final String MARK = "carabiner.discovery";

    private LoadedConfig() {}

    static Config of(ParsedOptions options, OwnClasses own) {
        return marked(HazelcastConfig.withoutNetwork(options, own).setNetworkConfig(network(options)));
    }

    /**
     * Changes the configuration of the file, and returns it.
     *
     * @param options completed by that file
     */
    static Config of(HazelcastFile file, ParsedOptions options) {
        boolean meshDiscovers = options.isSet("cluster.join");
        boolean namesVoters = file.config().getCPSubsystemConfig().getCPMemberCount() != 0;
        Config config = HazelcastConfig.complete(
                file.config(), options, meshDiscovers ? Optional.of(new TcpIpConfig()) : Optional.empty());
        if (namesVoters) {
            config.getCPSubsystemConfig()
                    .setCPMemberCount(options.cluster().raft().orElse(0));
        }
        return meshDiscovers ? marked(config) : config;
    }

    private static Config marked(Config config) {
        return config.setProperty(MARK, "mesh");
    }

    private static NetworkConfig network(ParsedOptions options) {
        Config config = new Config();
        config.getNetworkConfig().setPort(options.cluster().port().number());
        return HazelcastConfig.complete(config, options, Optional.of(new TcpIpConfig()))
                .getNetworkConfig();
    }

    static boolean leavesDiscoveryToMesh(Config config) {
        JoinConfig join = ConfigAccessor.getActiveMemberNetworkConfig(config).getJoin();
        return config.getProperties().containsKey(MARK)
                && (join.getTcpIpConfig() instanceof MeshDiscovery || !hasDiscovery(join));
    }

    private static boolean hasDiscovery(JoinConfig join) {
        return join.getMulticastConfig().isEnabled()
                || join.getAutoDetectionConfig().isEnabled()
                || join.getTcpIpConfig().isEnabled()
                || join.getAwsConfig().isEnabled()
                || join.getAzureConfig().isEnabled()
                || join.getEurekaConfig().isEnabled()
                || join.getGcpConfig().isEnabled()
                || join.getKubernetesConfig().isEnabled()
                || join.getDiscoveryConfig().isEnabled();
    }

    /** Makes a configuration that was passed back find the members of the mesh. */
    static void discover(Config config, ParsedOptions options, TcpIpConfig discovery) {
        boolean unchanged = !config.getAdvancedNetworkConfig().isEnabled()
                && config.getNetworkConfig().equals(network(options));
        if (unchanged) {
            config.setAdvancedNetworkConfig(HazelcastConfig.network(options.cluster(), discovery));
        } else {
            HazelcastConfig.discover(config, options.cluster(), discovery);
        }
    }
}
