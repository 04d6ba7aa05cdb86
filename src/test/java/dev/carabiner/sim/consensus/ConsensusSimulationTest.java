package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SeedRange;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the consensus through random faults.
 */
class ConsensusSimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(4, 20);

    @Test
    @Tag("seeded")
    void anyFaults_allMembersSeeOneHistory() {
        if (SEEDS.isReplay()) {
            ConsensusSimulation one = new ConsensusSimulation(SEEDS.first());
            one.readAlong(System.out::println);
            System.out.println(one.run());
            return;
        }
        AtomicLong generations = new AtomicLong();
        AtomicLong groups = new AtomicLong();
        AtomicLong kills = new AtomicLong();
        AtomicLong leaves = new AtomicLong();
        AtomicLong operations = new AtomicLong();
        AtomicLong unknown = new AtomicLong();
        SEEDS.assertClean(next -> {
            ConsensusSimulation.Tally tally = new ConsensusSimulation(next).run();
            generations.addAndGet(tally.generations());
            groups.addAndGet(tally.groups());
            kills.addAndGet(tally.kills());
            leaves.addAndGet(tally.leaves());
            operations.addAndGet(tally.operations());
            unknown.addAndGet(tally.unknown());
        });
        System.out.printf(
                "consensus simulation: %d runs, %d groups, %d generations, %d kills, %d leaves, %d operations, %d"
                        + " unknown%n",
                SEEDS.count(),
                groups.get(),
                generations.get(),
                kills.get(),
                leaves.get(),
                operations.get(),
                unknown.get());
        assertThat(generations.get()).isGreaterThan(5L * SEEDS.count());
        assertThat(kills.get()).isPositive();
        assertThat(unknown.get()).isLessThan(operations.get() / 2);
    }
}
