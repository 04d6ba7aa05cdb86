package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FrozenNeighbourIT {
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));

    @TempDir
    private Path folder;

    @Test
    void join_besideAFrozenMember_namesItAndTheSetting_andGoesOnWhenItEnds() throws Exception {
        try (ChildProcess voter = start(0)) {
            voter.awaitStart(TestJvm.TIMEOUT);
            try (ChildProcess frozen = start(1)) {
                frozen.awaitStart(TestJvm.TIMEOUT);
                frozen.signal("STOP");

                try (ChildProcess replacement = start(2)) {
                    replacement.awaitError(
                            "silent member at 127.0.0.1:" + ports.get(1) + ", which takes cluster.expelAfter",
                            TestJvm.TIMEOUT);
                    assertThat(replacement.out()).isEmpty();
                    frozen.signal("KILL");

                    replacement.awaitLine(line -> line.startsWith("carabiner ready "), TestJvm.TIMEOUT);
                }
            }
        }
    }

    private ChildProcess start(int member) {
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_JOIN",
                "127.0.0.1:" + ports.getFirst(),
                "CARABINER_CLUSTER_VOTE",
                Boolean.toString(member == 0),
                "CARABINER_CLUSTER_EXPEL_AFTER",
                "10m");
        String command = "node --name n%d --raft 1 --port 0 --cluster-port 0 --mesh-port %d"
                .formatted(member, ports.get(member));
        return ChildProcess.start(folder, environment, command.split(" ", -1));
    }
}
