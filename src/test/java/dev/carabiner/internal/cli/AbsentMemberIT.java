package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.DurableNodes;
import dev.carabiner.StandingLease;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes of which one is away while the others restart, or are restored from a backup. */
final class AbsentMemberIT {
    @TempDir
    private Path folder;

    @Test
    void member_thatCrashedBeforeAGracefulRestart_makesAQuorum() throws Exception {
        try (DurableNodes nodes = new DurableNodes(folder)) {
            start(nodes);
            StandingLease lease = StandingLease.acquire(nodes.at(0), "kept");

            nodes.kill(2);
            nodes.awaitServing(0, 1);
            nodes.stop(1);
            nodes.start(1);
            nodes.awaitServing(0, 1);
            nodes.kill(0);
            nodes.start(2);

            nodes.awaitServing(1, 2);
            lease.assertHeldAt(nodes.at(2));
        }
    }

    @Test
    void member_thatMeetsARestoredMajority_reportsTheFork_andTokensRise() throws Exception {
        try (DurableNodes nodes = new DurableNodes(folder)) {
            start(nodes);
            for (int i : List.of(0, 1)) {
                Files.copy(journal(i), folder.resolve("backup" + i));
            }
            int leader = nodes.leader();
            nodes.stop(leader);
            nodes.start(leader);
            nodes.awaitWhole();
            long forgotten = nodes.at(2).acquire("x", "forgotten");

            nodes.kill(0, 1, 2);
            for (int i : List.of(0, 1)) {
                Files.copy(folder.resolve("backup" + i), journal(i), StandardCopyOption.REPLACE_EXISTING);
            }
            nodes.start(0, 1);
            nodes.awaitServing(0, 1);
            StandingLease lease = StandingLease.acquire(nodes.at(0), "x");
            nodes.start(2);
            nodes.awaitWhole();

            assertThat(lease.token()).isGreaterThan(forgotten);
            lease.assertHeldAt(nodes.at(2));
            lease.assertSucceededAt(nodes.at(2));
            nodes.process(2).awaitError("the history of this cluster has forked", TestCluster.TIMEOUT);
            assertThat(journal(2).resolveSibling("journal.superseded")).isNotEmptyFile();
        }
    }

    private static void start(DurableNodes nodes) throws InterruptedException {
        nodes.start(0, 1, 2);
        nodes.awaitWhole();
    }

    private Path journal(int member) {
        return folder.resolve("n" + member).resolve("journal");
    }
}
