package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import dev.carabiner.sim.SimThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks partitions and entities. {@code -Dcarabiner.spreads=N} runs N seeds from {@code -Dcarabiner.first=S} on. */
class SpreadSimulationTest {
    private static final int SEEDS = Seeds.count("carabiner.spreads", 16, 96);
    private static final long FIRST = Long.getLong("carabiner.first", 1);

    @BeforeAll
    static void hush() {
        SimulationRun.hush();
    }

    @AfterAll
    static void speak() {
        SimulationRun.speak();
    }

    @Test
    @Tag("seeded")
    void anyChangesAndFaults_keepOneInstanceOrderAndEvenShares() {
        List<Callable<Optional<String>>> runs = LongStream.range(FIRST, FIRST + SEEDS)
                .<Callable<Optional<String>>>mapToObj(seed -> () -> failureOf(seed))
                .toList();

        assertThat(SimThreads.run(runs).stream().flatMap(Optional::stream))
                .as("replay: mvn -q test -Dtest=SpreadSimulationTest -Dcarabiner.spreads=1 -Dcarabiner.first=SEED")
                .isEmpty();
    }

    /** Ends at the first violation, which suits the mutants. */
    @Test
    void seeds_thatCatchTheMutants_areClean() {
        LongStream.of(1, 2, 3, 7, 8, 9, 11, 12, 13, 26, 51)
                .forEach(seed -> assertThat(failureOf(seed)).isEmpty());
    }

    /** In these, a failing or crashing participant wins a race for the last partition, unless the rules prevent it. */
    @Test
    void seeds_withARaceForTheLastPartition_areClean() {
        LongStream.of(5_515, 9_677, 10_893)
                .forEach(seed -> assertThat(failureOf(seed)).isEmpty());
    }

    /** Here the calls of a backlog of messages all need the reserve of rooms, and must not each wait for a sweep. */
    @Test
    void seed_withABacklogAtMaxInstances_isClean() {
        assertThat(failureOf(15_436)).isEmpty();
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

    private static Optional<String> failureOf(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            String unused = run.watch(() -> runSeed(seed));
            return Optional.empty();
        } catch (LockSimulation.Violation violation) {
            System.out.println("spread simulation: seed " + seed + ", " + violation.getMessage());
            return Optional.of("seed " + seed);
        }
    }
}
