package dev.carabiner.api.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a closed Carabiner lets its class loader go, as servers need it that redeploy an application. */
@ExtendWith(SharedMembers.class)
final class RedeployIT {
    @TempDir
    private Path logs;

    @Test
    void client_afterItsClose_leavesNothingInTheThreadThatUsedIt(ThreeMembers members) throws Exception {
        assertCollected(
                Map.of(),
                "client",
                ConsumerProcess.libraries("beside-vertx-4").get(0),
                members.urls().get(0));
    }

    @Test
    void member_afterItsClose_leavesNothingInTheJdk() throws Exception {
        String port = TestCluster.freePorts(1).remove().toString();
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME",
                "test-" + UUID.randomUUID(),
                "CARABINER_CLUSTER_JOIN",
                "127.0.0.1:" + port,
                "CARABINER_CLUSTER_MESH_PORT",
                port,
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_HTTP_PORT",
                "0");
        assertCollected(
                environment,
                "member",
                Path.of("target", "carabiner.jar").toAbsolutePath().toString(),
                logs.resolve("data").toString());
    }

    private void assertCollected(Map<String, String> environment, String... args) throws Exception {
        try (ConsumerProcess server = ConsumerProcess.start(logs, environment, RedeployingServer.class, args)) {
            assertThat(server.await(Pattern.compile("earlier class loaders: (\\d)"))
                            .group(1))
                    .isEqualTo("0");
        }
    }
}
