package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.DurableNodes;
import dev.carabiner.HttpMember;
import dev.carabiner.StandingLease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The leader of three voters sleeps, as under the lid of a laptop, and wakes after the others have
 * gone on without it. {@code -Dcarabiner.sleeps=N} runs that N times.
 */
class SleepingLeaderIT {
    /** Longer than the others wait before they expel a member. */
    private static final Duration SLEEP = Duration.ofSeconds(12);

    @TempDir
    private Path directory;

    static IntStream runs() {
        return IntStream.rangeClosed(1, Integer.getInteger("carabiner.sleeps", 1));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void leader_thatWakes_joinsTheOthers_whoseLeaseStands(int run) throws Exception {
        try (DurableNodes nodes = new DurableNodes(directory)) {
            nodes.start(0, 1, 2);
            nodes.awaitWhole();
            int sleeper = nodes.leader();
            HttpMember other = nodes.at((sleeper + 1) % DurableNodes.COUNT);
            String group = other.raft().getString("group");

            nodes.process(sleeper).signal("STOP");
            long wakeNanos = System.nanoTime() + SLEEP.toNanos();
            StandingLease lease = StandingLease.acquire(other, "orders");
            awaitUntil("the end of the sleep", () -> System.nanoTime() - wakeNanos >= 0);
            nodes.process(sleeper).signal("CONT");

            nodes.awaitWhole();
            for (int member = 0; member < DurableNodes.COUNT; member++) {
                assertThat(nodes.at(member).raft().getString("group"))
                        .as("run " + run)
                        .isEqualTo(group);
                lease.assertHeldAt(nodes.at(member));
            }
        }
    }
}
