package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.DurableNodes;
import dev.carabiner.StandingLease;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.consensus.host.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with data directories come back by themselves, however they have ended. */
final class DurableClusterIT {
    @TempDir
    private Path folder;

    private final List<StandingLease> leases = new ArrayList<>();

    /** One story, because each start of a process takes seconds. */
    @Test
    void members_killedOrStopped_comeBackWithEveryLease() throws Exception {
        try (DurableNodes nodes = new DurableNodes(folder)) {
            nodes.start(0, 1, 2);
            nodes.awaitWhole();
            String group = nodes.at(0).raft().getString("group");
            String id = nodes.at(0).clusterId();

            int leader = nodes.leader();
            int follower = (leader + 1) % DurableNodes.COUNT;
            acquireAtEach(nodes, "before-two");
            nodes.kill(leader, follower);
            nodes.start(leader, follower);
            assertAllKept(nodes, group);

            acquireAtEach(nodes, "before-all");
            nodes.kill(0, 1, 2);
            nodes.start(0, 1, 2);
            assertAllKept(nodes, group);

            acquireAtEach(nodes, "before-stop");
            long full = nodes.at(0).remainingMillis("before-stop0");
            TestCluster.awaitUntil("time to pass", () -> nodes.at(0).remainingMillis("before-stop0") < full - 5_000);
            for (int i = 0; i < DurableNodes.COUNT; i++) {
                nodes.stop(i);
            }
            assertThat(DataDirectory.read(folder.resolve("n0")).hasSeat()).isTrue();
            assertThat(DataDirectory.read(folder.resolve("n1")).hasCopy()).isTrue();
            // The member that stopped last knows most, and starts last.
            nodes.moveListingOnly(1);
            for (int i : new int[] {1, 0, 2}) {
                nodes.start(i);
                nodes.process(i).awaitError("data.dir: " + folder.resolve("n" + i), TestJvm.TIMEOUT);
            }
            nodes.awaitWhole();
            assertThat(nodes.at(0).remainingMillis("before-stop0")).isLessThan(full - 5_000);
            assertAllKept(nodes, group);

            assertThat(nodes.at(2).clusterId()).isNotNull().isEqualTo(id);

            leases.forEach(lease -> lease.assertSucceededAt(nodes.at(0)));
        }
    }

    private void acquireAtEach(DurableNodes nodes, String prefix) {
        for (int i = 0; i < DurableNodes.COUNT; i++) {
            leases.add(StandingLease.acquire(nodes.at(i), prefix + i));
        }
    }

    private void assertAllKept(DurableNodes nodes, String group) throws InterruptedException {
        nodes.awaitWhole();
        for (int i = 0; i < DurableNodes.COUNT; i++) {
            assertThat(nodes.at(i).raft().getString("group")).isEqualTo(group);
            for (StandingLease lease : leases) {
                lease.assertHeldAt(nodes.at(i));
            }
        }
    }
}
