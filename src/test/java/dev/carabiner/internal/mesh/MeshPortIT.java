package dev.carabiner.internal.mesh;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how a mesh steps over ports that are taken. */
@ExtendWith(VertxExtension.class)
final class MeshPortIT {
    private static final int PORTS = 20;

    /** Below the ports of TestCluster, and those that closed connections keep for a minute. */
    private static final int FIRST_PORT = 10_000;

    private final List<ServerSocket> taken = new ArrayList<>();

    @AfterEach
    void free() throws IOException {
        for (ServerSocket socket : taken) {
            socket.close();
        }
        taken.clear();
    }

    /** Takes ports in a row, and returns the first. */
    private int takePorts() throws IOException {
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = FIRST_PORT + attempt * PORTS;
            try {
                while (taken.size() < PORTS) {
                    taken.add(new ServerSocket(first + taken.size(), 1, InetAddress.getLoopbackAddress()));
                }
                return first;
            } catch (BindException unusable) {
                free();
            }
        }
        throw new AssertionError("no " + PORTS + " free ports in a row");
    }

    /** Repeats, because Vert.x only sometimes reports a failure before its server can listen again. */
    @Test
    void open_withEachPortTaken_failsForNoOtherReason(Vertx vertx) throws IOException {
        MeshSettings settings = new MeshSettings(
                address -> Hello.of("test", "a", "a", Map.of()),
                "127.0.0.1",
                "127.0.0.1",
                takePorts(),
                PORTS,
                Duration.ofMillis(100),
                Duration.ofMillis(500),
                List.of(),
                MeshSettings.Sockets.inClearText());

        for (int i = 0; i < 200; i++) {
            assertThatThrownBy(() -> await(Mesh.open(vertx, settings, new SystemTicker())))
                    .hasRootCauseInstanceOf(BindException.class);
        }
    }
}
