package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HazelcastFileTest {
    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path directory;

    private URLClassLoader application;

    @BeforeEach
    void open() throws IOException {
        application = new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual) {
            @Override
            public @Nullable URL getResource(String name) {
                URL own = findResource(name);
                return own == null ? super.getResource(name) : own; // As if it came first in the class path.
            }
        };
        Thread.currentThread().setContextClassLoader(application);
    }

    @AfterEach
    void close() throws IOException {
        Thread.currentThread().setContextClassLoader(usual);
        application.close();
    }

    @CanIgnoreReturnValue
    private Path write(String name, String content) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                "<hazelcast xmlns='http://www.hazelcast.com/schema/config'>" + content + "</hazelcast>");
    }

    private static Optional<String> found(Optional<String> property) {
        return HazelcastFile.find(property).map(file -> file.config().getClusterName());
    }

    @Test
    void find_withoutAFile_isEmptyThoughVertxBringsADefault() {
        assertThat(application.getResource("default-cluster.xml")).isNotNull();
        assertThat(found(Optional.empty())).isEmpty();
    }

    @Test
    void find_filesOfTheApplication_takesTheOneThatVertxWouldTake() throws IOException {
        write("default-cluster.xml", "<cluster-name>hidden</cluster-name>");
        assertThat(found(Optional.empty())).contains("hidden");
        write("cluster.xml", "<cluster-name>usual</cluster-name>");
        assertThat(found(Optional.empty())).contains("usual");
        Path other = write("other.xml", "<cluster-name>named</cluster-name>");
        assertThat(found(Optional.of("classpath:other.xml"))).contains("named");
        assertThat(found(Optional.of(other.toString()))).contains("named");
    }

    /** A shaded jar and a runtime image have it at another address than that of the classes of Vert.x. */
    @Test
    void find_theDefaultOfVertxAtAnyAddress_isNotTheApplicationsUntilItIsChanged() throws IOException {
        String text;
        try (InputStream in = usual.getResourceAsStream("default-cluster.xml")) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        Path copy = directory.resolve("default-cluster.xml");

        Files.writeString(copy, text.replace("\n", "\r\n"));
        assertThat(found(Optional.empty())).isEmpty();
        Files.writeString(copy, text.replace("<network>", "<cluster-name>shop</cluster-name><network>"));
        assertThat(found(Optional.empty())).contains("shop");
    }

    @Test
    void loadConfig_withAFile_returnsWhatItSaysAnew() throws IOException {
        write(
                "cluster.xml",
                "<cluster-name>shop</cluster-name><cp-subsystem><cp-member-count>3</cp-member-count></cp-subsystem>");
        CarabinerClusterManager manager = new CarabinerClusterManager();
        manager.loadConfig().setClusterName("forgotten");

        Config config = manager.loadConfig();
        manager.setConfig(config);

        assertThat(config.getClusterName()).isEqualTo("shop");
        assertThat(LoadedConfig.leavesDiscoveryToMesh(config)).isFalse();
        assertThat(ClusterMember.of(manager).options().cluster().raft()).hasValue(3);
    }

    @Test
    void loadConfig_withoutAFile_hasNoMulticastAndLeavesDiscoveryToTheMesh() {
        Config config = new CarabinerClusterManager().loadConfig();
        JoinConfig join = config.getNetworkConfig().getJoin();

        assertThat(join.getMulticastConfig().isEnabled()).isFalse();
        assertThat(join.getAutoDetectionConfig().isEnabled()).isFalse();
        assertThat(LoadedConfig.leavesDiscoveryToMesh(config)).isTrue();
        join.getKubernetesConfig().setEnabled(true);
        assertThat(LoadedConfig.leavesDiscoveryToMesh(config)).isFalse();
    }

    @Test
    void manager_withABrokenFile_isMadeAndFailsToJoin() throws IOException {
        write("cluster.xml", "<nonsense/>");
        CarabinerClusterManager manager = new CarabinerClusterManager();
        Promise<Void> joined = Promise.promise();

        manager.join(joined);

        assertThat(joined.future().cause()).hasMessageContaining("cluster.xml: ");
    }

    @Test
    void find_aNameWithoutAFile_isRefusedAlthoughThereIsAnother() throws IOException {
        write("cluster.xml", "");
        for (String name : new String[] {"classpath:gone.xml", "/etc/gone.xml", ""}) {
            assertThatThrownBy(() -> found(Optional.of(name)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("vertx.hazelcast.config: " + name + " (expected: ");
        }
    }

    @Test
    void find_aBrokenFile_isNamedInOneLine() throws IOException {
        for (String content : new String[] {"<network>", "<nonsense/>", "<network><port>x</port></network>"}) {
            write("cluster.xml", content);
            assertThatThrownBy(() -> found(Optional.empty()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("cluster.xml: ")
                    .hasMessageEndingWith(" (expected: a Hazelcast configuration in XML)")
                    .satisfies(refused -> assertThat(refused).hasMessageNotContaining("\n"));
        }
    }

    @Test
    void completed_countOfRaftMembers_isThatOfTheFileUnlessItIsSet() throws IOException {
        write("cluster.xml", "<cp-subsystem><cp-member-count>3</cp-member-count></cp-subsystem>");
        HazelcastFile file = HazelcastFile.find(Optional.empty()).orElseThrow();

        assertThat(file.completed(ParsedOptions.defaults()).cluster().raft()).hasValue(3);
        assertThat(file.completed(ParsedOptions.defaults().with("cluster.raft", "5"))
                        .cluster()
                        .raft())
                .hasValue(5);

        write("cluster.xml", "<cp-subsystem><cp-member-count>4</cp-member-count></cp-subsystem>");
        HazelcastFile four = HazelcastFile.find(Optional.empty()).orElseThrow();
        assertThatThrownBy(() -> four.completed(ParsedOptions.defaults()))
                .hasMessageMatching("cp-member-count in file:.*cluster.xml: cluster.raft: 4 \\(expected: .*");
    }
}
