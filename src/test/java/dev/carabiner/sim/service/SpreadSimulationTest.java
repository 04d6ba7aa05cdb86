package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SeedRange;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks partitions and entities. */
@ExtendWith(Hushed.class)
class SpreadSimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(16, 96);

    @Test
    @Tag("seeded")
    void anyChangesAndFaults_keepOneInstanceOrderAndEvenShares() {
        SEEDS.assertClean(SpreadSimulationTest::check);
    }

    /** Ends at the first violation, which suits the mutants. */
    @Test
    void seeds_thatCatchTheMutants_areClean() {
        LongStream.of(1, 2, 3, 7, 8, 9, 11, 12, 13, 26, 42, 51, 52, 67, 92, 108).forEach(SpreadSimulationTest::check);
    }

    /** In these, a failing or crashing participant wins a race for the last partition, unless the rules prevent it. */
    @Test
    void seeds_withARaceForTheLastPartition_areClean() {
        LongStream.of(5_515, 9_677, 10_893).forEach(SpreadSimulationTest::check);
    }

    /** Here the calls of a backlog of messages all need the reserve of rooms, and must not each wait for a sweep. */
    @Test
    void seed_withABacklogAtMaxInstances_isClean() {
        check(15_436);
    }

    @Test
    void seed_repeatsItsRun() {
        LongStream.range(0, 16).forEach(seed -> assertThat(runSeed(seed)).isEqualTo(runSeed(seed)));
    }

    /** Even seeds run faults of the cluster. Odd ones run the stories of bad code, in turns. */
    private static String runSeed(long seed) {
        MoveSimulation.Story[] moves = MoveSimulation.Story.values();
        RolloutSimulation.Story[] rollouts = RolloutSimulation.Story.values();
        int story = (int) (seed / 2 % (moves.length + rollouts.length));
        if (seed % 2 == 0) {
            return new SpreadSimulation(seed).run();
        }
        return story < moves.length
                ? new MoveSimulation(seed, moves[story]).run()
                : new RolloutSimulation(seed, rollouts[story - moves.length]).run();
    }

    private static void check(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            String _ = run.watch(() -> runSeed(seed));
        }
    }
}
