package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that {@code carabiner node} joins again when Hazelcast ends under it. */
class NewLifeIT {
    private final String cluster = "new-life-" + UUID.randomUUID();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void member_whoseHazelcastHasEnded_joinsAgainInTheSameProcess_evenIfItsPortIsTakenAtFirst() throws Exception {
        Deque<Integer> ports = TestCluster.freePorts(2);
        int meshPort = ports.remove();
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of(
                        "cluster.name",
                        cluster,
                        "data.dir",
                        TestDirectories.create(),
                        "cluster.port",
                        "0",
                        "cluster.meshPort",
                        Integer.toString(meshPort),
                        "http.port",
                        Integer.toString(ports.remove())));
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), Map.of(), false);
        ExecutorService thread = Executors.newSingleThreadExecutor();
        Future<Integer> status = thread.submit(() -> new RestartingMember(terminal, options).run());
        try {
            TestCluster.awaitUntil("the first life", () -> ready().size() == 1);
            hazelcast().getLifecycleService().terminate();
            try (ServerSocket squatter = takeOnceFree(meshPort)) {
                assertThat(squatter.isBound()).isTrue();
                TestCluster.awaitUntil(
                        "a word about the port",
                        () -> err.toString()
                                .contains("carabiner: could not restart, retrying: cluster.meshPort: " + meshPort));
            }

            TestCluster.awaitUntil("the second life", () -> ready().size() == 2);

            assertThat(ready().get(1)).isEqualTo(ready().get(0));
            assertThat(err.toString()).contains("carabiner: restarting: Hazelcast has stopped");
            assertThat(status.isDone()).isFalse();
        } finally {
            thread.shutdownNow();
            hazelcast().getLifecycleService().terminate();
            assertThat(thread.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    private List<String> ready() {
        return out.toString()
                .lines()
                .filter(line -> line.startsWith("carabiner ready "))
                .toList();
    }

    private HazelcastInstance hazelcast() {
        return Hazelcast.getAllHazelcastInstances().stream()
                .filter(instance -> instance.getConfig().getClusterName().equals(cluster))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Takes the member's port between two of its lives: the member closes the first before it
     * begins the next, and leaves the port free meanwhile.
     */
    private static ServerSocket takeOnceFree(int port) {
        ServerSocket[] taken = new ServerSocket[1];
        TestCluster.awaitUntil("the port " + port + " to be free", () -> {
            try {
                ServerSocket squatter = new ServerSocket();
                squatter.setReuseAddress(true); // The member does the same.
                squatter.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                taken[0] = squatter;
                return true;
            } catch (IOException stillHeld) {
                return false;
            }
        });
        return taken[0];
    }
}
