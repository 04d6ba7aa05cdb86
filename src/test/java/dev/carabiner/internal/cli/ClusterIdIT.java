package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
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

/** The id of a cluster of two processes, each of which may also serve alone. */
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
    void member_whoseGroupLosesAMerge_closesItsSockets_andNamesItsFormerId() throws Exception {
        Platform.assumeSignals();
        ChildProcess older = ready(ChildProcess.start(folder, inMemory(), node(0, 1)));
        String winning = at(0).clusterId();
        older.signal("STOP"); // So the second member forms a group of its own.
        ready(ChildProcess.start(folder, inMemory(), node(1, 1)));
        String losing = at(1).clusterId();
        assertThat(losing).isNotEqualTo(winning);

        try (RawPeer moving = new RawPeer(port(1))) {
            assertThat(welcome(moving, 1).getMap())
                    .containsEntry("clusterId", losing)
                    .doesNotContainKey("formerClusterId");
            older.signal("CONT");
            assertThat(moving.readCloseCode()).isEqualTo(1012);
        }

        try (RawPeer again = new RawPeer(port(1))) {
            assertThat(welcome(again, 1).getMap())
                    .containsEntry("clusterId", winning)
                    .containsEntry("formerClusterId", losing);
        }
        assertThat(at(0).clusterId()).isEqualTo(winning);
    }

    private Map<String, String> inMemory() {
        return Map.of("CARABINER_CLUSTER_NAME", cluster);
    }

    /** @param listed the only member in {@code cluster.join} */
    private String[] node(int member, int listed) {
        return "node --name n%d --cluster-port 0 --mesh-port %d --port %d --join 127.0.0.1:%d"
                .formatted(member, ports.get(member), port(member), ports.get(listed))
                .split(" ", -1);
    }

    @CanIgnoreReturnValue
    private ChildProcess ready(ChildProcess process) throws InterruptedException {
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
