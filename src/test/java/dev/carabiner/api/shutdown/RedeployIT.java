package dev.carabiner.api.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Map;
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
                "client",
                ConsumerProcess.libraries("beside-vertx-4").get(0),
                members.urls().get(0));
    }

    @Test
    void member_afterItsClose_leavesNothingInTheJdk() throws Exception {
        assertCollected(
                "member",
                Path.of("target", "carabiner.jar").toAbsolutePath().toString(),
                TestCluster.freePorts(1).remove().toString());
    }

    private void assertCollected(String... args) throws Exception {
        try (ConsumerProcess server = ConsumerProcess.start(logs, Map.of(), RedeployingServer.class, args)) {
            assertThat(server.await(Pattern.compile("earlier class loaders: (\\d)"))
                            .group(1))
                    .isEqualTo("0");
        }
    }
}
