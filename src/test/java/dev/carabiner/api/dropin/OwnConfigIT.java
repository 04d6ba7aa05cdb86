package dev.carabiner.api.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests applications that pass their own Hazelcast configuration to the cluster manager, and change
 * nothing else.
 */
final class OwnConfigIT {
    private static final String CLUSTER = "test-" + UUID.randomUUID();

    /** A typical configuration: addresses, ports, a name, and the number of Raft members. */
    private static Config config(List<Integer> ports, int index, int raft) {
        Config config = new Config();
        config.setClusterName(CLUSTER + "-" + raft);
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getJetConfig().setEnabled(false);
        config.getCPSubsystemConfig().setCPMemberCount(raft);
        config.getNetworkConfig().setPort(ports.get(index)).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(1);
        ports.forEach(port -> join.getTcpIpConfig().addMember("127.0.0.1:" + port));
        return config;
    }

    private static List<Vertx> start(int count, int raft) {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(count));
        VertxOptions options = new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
        List<Future<Vertx>> starting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            starting.add(Vertx.builder()
                    .with(options)
                    .withClusterManager(new CarabinerClusterManager(config(ports, i, raft)))
                    .buildClustered());
        }
        return starting.stream().map(TestCluster::await).toList();
    }

    private static void close(List<Vertx> members) {
        members.forEach(member -> assertThat(TestCluster.await(member.close())).isNull());
    }

    private static Future<Lock> lock(Vertx member) {
        return member.sharedData().getLockWithTimeout("shared", 30_000);
    }

    /** Takes one lock on all members in turn, and uses a counter too. */
    private static void assertServed(List<Vertx> members) {
        Lock held = TestCluster.await(lock(members.get(0)));
        Future<Lock> next = lock(members.get(1));
        assertThatThrownBy(() -> TestCluster.await(members.get(1).sharedData().getLockWithTimeout("shared", 100)))
                .hasMessageContaining("Timed out waiting to get lock shared");
        assertThat(next.isComplete()).isFalse();
        held.release();
        TestCluster.await(next).release();
        for (int i = 0; i < members.size(); i++) {
            Vertx member = members.get(i);
            TestCluster.await(lock(member)).release();
            assertThat(TestCluster.await(member.sharedData().getCounter("votes").compose(Counter::incrementAndGet)))
                    .isEqualTo(i + 1);
        }
    }

    @Test
    void getLock_withoutRaft_isServed() {
        List<Vertx> members = start(2, 0);
        try {
            assertServed(members);
        } finally {
            close(members);
        }
    }

    @Test
    void getLock_withRaft_isServed() {
        List<Vertx> members = start(3, 3);
        try {
            assertServed(members);
        } finally {
            close(members);
        }
    }

    @Test
    void getLock_withAClusterXmlThatWasThereBefore_isSharedByItsMembers(@TempDir Path classes) throws Exception {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(2));
        String members = ports.stream()
                .map(port -> "<member>127.0.0.1:" + port + "</member>")
                .collect(Collectors.joining());
        List<Future<Vertx>> starting = new ArrayList<>();
        for (int port : ports) {
            Files.writeString(classes.resolve("cluster.xml"), """
                    <hazelcast xmlns="http://www.hazelcast.com/schema/config">
                      <cluster-name>%s-xml</cluster-name>
                      <network>
                        <port auto-increment="false">%d</port>
                        <join>
                          <multicast enabled="false"/>
                          <tcp-ip enabled="true" connection-timeout-seconds="1">%s</tcp-ip>
                        </join>
                        <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
                      </network>
                    </hazelcast>
                    """.formatted(CLUSTER, port, members));
            VertxOptions options = new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
            starting.add(Vertx.builder()
                    .with(options)
                    .withClusterManager(managerWith(classes))
                    .buildClustered());
        }
        List<Vertx> started = starting.stream().map(TestCluster::await).toList();
        try {
            assertServed(started);
        } finally {
            close(started);
        }
    }

    /** Creates a manager as an application does that has this directory in its class path. */
    private static CarabinerClusterManager managerWith(Path classes) throws IOException {
        Thread here = Thread.currentThread();
        ClassLoader usual = here.getContextClassLoader();
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
            here.setContextClassLoader(application);
            return new CarabinerClusterManager();
        } finally {
            here.setContextClassLoader(usual);
        }
    }

    @Test
    void manager_withANumberOfRaftMembersThatIsNone_throws() {
        Config config = new Config();
        config.getCPSubsystemConfig().setCPMemberCount(4);

        assertThatThrownBy(() -> new CarabinerClusterManager(config))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("cluster.raft: 4 (expected: ");
    }
}
