package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the consensus through random faults. {@code -Dcarabiner.seed=S} repeats one run and
 * prints it.
 */
class ConsensusSimulationTest {
    private static final long FIRST = Long.getLong("carabiner.first", 1);
    private static final long SEEDS = Seeds.count("carabiner.seeds", 4, 20);

    @Test
    @Tag("seeded")
    void anyFaults_allMembersSeeOneHistory() {
        Long seed = Long.getLong("carabiner.seed");
        if (seed != null) {
            ConsensusSimulation one = new ConsensusSimulation(seed);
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
        LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(next -> {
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
                SEEDS, groups.get(), generations.get(), kills.get(), leaves.get(), operations.get(), unknown.get());
        assertThat(generations.get()).isGreaterThan(5 * SEEDS);
        assertThat(kills.get()).isPositive();
        assertThat(unknown.get()).isLessThan(operations.get() / 2);
    }
}
