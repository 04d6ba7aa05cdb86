package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.gateway.RawPeer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The id of a cluster of two processes: its only voter, and a member without a vote. */
final class ClusterIdIT {
    private final String cluster = "id-it-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(4));
    private final List<ChildProcess> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopAll() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void member_whoseOnlyVoterLosesItsDirectory_closesItsSockets_andNamesItsFormerId() throws Exception {
        ChildProcess voter = start(0, TestDirectories.create());
        start(1, "");
        String former = at(0).clusterId();
        assertThat(former).isNotNull();

        try (RawPeer moving = new RawPeer(port(1))) {
            assertThat(welcome(moving, 1).getMap())
                    .containsEntry("clusterId", former)
                    .doesNotContainKey("formerClusterId");
            voter.close();
            assertThat(voter.awaitExit(TestJvm.TIMEOUT)).isNotZero();
            start(0, TestDirectories.create());
            assertThat(moving.readCloseCode()).isEqualTo(1012);
        }

        String current = at(0).clusterId();
        assertThat(current).isNotNull().isNotEqualTo(former);
        try (RawPeer again = new RawPeer(port(1))) {
            assertThat(welcome(again, 1).getMap())
                    .containsEntry("clusterId", current)
                    .containsEntry("formerClusterId", former);
        }
    }

    /** Starts a member, and waits until it is ready. Only the first is in {@code cluster.join}. */
    @CanIgnoreReturnValue
    private ChildProcess start(int member, String directory) throws InterruptedException {
        String command = "node --name n%d --cluster-port 0 --mesh-port %d --port %d --join 127.0.0.1:%d"
                .formatted(member, ports.get(member), port(member), ports.get(0));
        Map<String, String> environment = Map.of("CARABINER_CLUSTER_NAME", cluster, "CARABINER_DATA_DIR", directory);
        ChildProcess process = ChildProcess.start(folder, environment, command.split(" ", -1));
        started.add(process);
        process.awaitStart(TestJvm.TIMEOUT);
        return process;
    }

    private JsonObject welcome(RawPeer peer, int member) throws IOException {
        peer.readTimeout(TestJvm.TIMEOUT);
        assertThat(peer.upgrade(port(member), "Sec-WebSocket-Protocol: carabiner.v1")
                        .status())
                .isEqualTo(101);
        assertThat(peer.readJson().getString("event")).isEqualTo("hello");
        return peer.readJson().getJsonObject("data");
    }

    private HttpMember at(int member) {
        return new HttpMember("http://127.0.0.1:" + port(member));
    }

    private int port(int member) {
        return ports.get(2 + member);
    }
}
