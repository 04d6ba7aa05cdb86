package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.config.TcpIpConfig;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HazelcastConfigTest {
    private static final TcpIpConfig DISCOVERY =
            new TcpIpConfig().setEnabled(true).addMember("a:1");

    @Test
    void of_defaults_triesTwentyPortsAndAsksTheMeshForMembers() {
        Config config = HazelcastConfig.of(ParsedOptions.defaults(), DISCOVERY);

        assertThat(endpoint(config).getPort()).isEqualTo(5801);
        assertThat(endpoint(config).getPortCount()).isEqualTo(20);
        assertThat(endpoint(config).isPortAutoIncrement()).isTrue();
        assertThat(config.getAdvancedNetworkConfig().getJoin().getTcpIpConfig()).isSameAs(DISCOVERY);
    }

    @Test
    void of_anApplication_changesOnlyPropertiesThatCannotHarmIt() {
        Config config = HazelcastConfig.of(ParsedOptions.defaults(), DISCOVERY);

        assertThat(ExpelLimit.of(config)).isEqualTo(ExpelLimit.of(new Config()));
        assertThat(config.getProperties().stringPropertyNames())
                .as("what the page \"Drop-in\" lists")
                .containsExactlyInAnyOrder(
                        "hazelcast.max.no.heartbeat.seconds",
                        "hazelcast.heartbeat.interval.seconds",
                        "hazelcast.member.list.publish.interval.seconds",
                        "hazelcast.merge.first.run.delay.seconds",
                        "hazelcast.merge.next.run.delay.seconds",
                        "hazelcast.wait.seconds.before.join",
                        "hazelcast.connect.all.wait.seconds",
                        "hazelcast.socket.bind.any",
                        "hazelcast.phone.home.enabled",
                        "hazelcast.shutdownhook.enabled",
                        "hazelcast.health.monitoring.level");
    }

    @Test
    void of_theLimitOfANode_bringsShortTimeouts_unlessASystemPropertyOverridesIt() {
        ParsedOptions node = ParsedOptions.defaults().with("cluster.expelAfter", "5s");
        String partial = "hazelcast.partial.member.disconnection.resolution.heartbeat.count";
        assertThat(HazelcastConfig.of(node, DISCOVERY).getProperty(partial)).isEqualTo("3");

        System.setProperty("hazelcast.max.no.heartbeat.seconds", "90");
        try {
            Config config = HazelcastConfig.of(node, DISCOVERY);
            assertThat(ExpelLimit.of(config)).hasSeconds(90);
            assertThat(config.getProperty(partial)).isNull();
        } finally {
            System.clearProperty("hazelcast.max.no.heartbeat.seconds");
        }
    }

    @Test
    void of_aPortAskedForByName_isNotSteppedOver() {
        Config config = HazelcastConfig.of(ParsedOptions.defaults().with("cluster.port", "6001"), DISCOVERY);

        assertThat(endpoint(config).getPort()).isEqualTo(6001);
        assertThat(endpoint(config).isPortAutoIncrement()).isFalse();
    }

    @Test
    void of_anUnknownHost_isRefusedWithKeyAndValue() {
        assertThatThrownBy(() -> HazelcastConfig.of(
                        ParsedOptions.defaults().with("cluster.host", "no-such-host.invalid"), DISCOVERY))
                .hasMessage("cluster.host: no-such-host.invalid (expected: a name or address of this host)");
    }

    @ParameterizedTest
    @CsvSource({
        "org.slf4j.jdk.platform.logging.SLF4JSystemLoggerFinder, slf4j",
        "org.apache.logging.log4j.jpl.Log4jSystemLoggerFinder, log4j2",
        "sun.util.logging.internal.LoggingProviderImpl,",
    })
    void loggingType_isTheLibraryBehindThePlatformLoggers(String loggerFinder, @Nullable String type) {
        assertThat(HazelcastConfig.loggingType(loggerFinder)).isEqualTo(Optional.ofNullable(type));
    }

    @Test
    void of_anyOptions_leavesTheLoggersOfTheApplicationAlone() {
        Config config = HazelcastConfig.of(ParsedOptions.defaults(), DISCOVERY);

        assertThat(config.getProperty("hazelcast.logging.type")).isNull();
        assertThat(System.getProperty("hazelcast.logging.type")).isNull();
        assertThat(Logger.getLogger("com.hazelcast.cp.CPSubsystem").getFilter()).isNull();
    }

    @Test
    void complete_anApplicationsConfiguration_keepsWhatItSays() {
        Config own = new Config().setClusterName("shop").setProperty("hazelcast.max.no.heartbeat.seconds", "60");
        own.getNetworkConfig().setPort(6000).getJoin().getKubernetesConfig().setEnabled(true);
        own.getPartitionGroupConfig().setEnabled(true);
        own.getCPSubsystemConfig().setCPMemberCount(5);

        Config config = HazelcastConfig.complete(own, ParsedOptions.defaults(), Optional.empty());

        assertThat(config.getClusterName()).isEqualTo("shop");
        assertThat(config.getNetworkConfig().getPort()).isEqualTo(6000);
        assertThat(config.getNetworkConfig().getJoin().getKubernetesConfig().isEnabled())
                .isTrue();
        assertThat(config.getAdvancedNetworkConfig().isEnabled()).isFalse();
        assertThat(config.getPartitionGroupConfig().isEnabled()).isTrue();
        assertThat(config.getCPSubsystemConfig().getCPMemberCount()).isZero();
        assertThat(config.getProperty("hazelcast.max.no.heartbeat.seconds")).isEqualTo("60");
    }

    @Test
    void complete_anApplicationsConfiguration_addsWhatTheLockServiceNeeds() {
        Config config = HazelcastConfig.complete(new Config(), ParsedOptions.defaults(), Optional.empty());

        assertThat(config.getProperty("hazelcast.heartbeat.interval.seconds")).isEqualTo("1");
        assertThat(config.getMultiMapConfigs()).containsKey("__vertx.subs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void complete_settingsOfOurs_overrideThoseOfTheApplication(boolean advanced) {
        Config own = new Config().setClusterName("shop").setProperty("hazelcast.max.no.heartbeat.seconds", "60");
        own.getNetworkConfig().getJoin().getKubernetesConfig().setEnabled(true);
        own.getAdvancedNetworkConfig()
                .setEnabled(advanced)
                .getJoin()
                .getAwsConfig()
                .setEnabled(true);

        Config config = HazelcastConfig.complete(
                own,
                ParsedOptions.defaults()
                        .with(Map.of(
                                "cluster.name", "mine",
                                "cluster.host", "127.0.0.1",
                                "cluster.port", "7000")),
                Optional.of(DISCOVERY));

        assertThat(config.getClusterName()).isEqualTo("mine");
        assertThat(config.getProperty("hazelcast.max.no.heartbeat.seconds")).isEqualTo("60");
        JoinConfig join = advanced
                ? config.getAdvancedNetworkConfig().getJoin()
                : config.getNetworkConfig().getJoin();
        assertThat(join.getTcpIpConfig().getMembers()).containsExactly("a:1");
        assertThat(join.getKubernetesConfig().isEnabled()).isFalse();
        assertThat(join.getAwsConfig().isEnabled()).isFalse();
        assertThat(
                        advanced
                                ? endpoint(config).getPort()
                                : config.getNetworkConfig().getPort())
                .isEqualTo(7000);
        assertThat((advanced
                                ? config.getAdvancedNetworkConfig().getMemberAddressProviderConfig()
                                : config.getNetworkConfig().getMemberAddressProviderConfig())
                        .isEnabled())
                .isTrue();
    }

    private static ServerSocketEndpointConfig endpoint(Config config) {
        return (ServerSocketEndpointConfig) config.getAdvancedNetworkConfig().getEndpointConfigs().values().stream()
                .findFirst()
                .orElseThrow();
    }
}
