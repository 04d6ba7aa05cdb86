package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SimThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks partitions and entities. {@code -Dcarabiner.spreads=N} runs N seeds from {@code -Dcarabiner.first=S} on. */
class SpreadSimulationTest {
    private static final int SEEDS = Integer.getInteger("carabiner.spreads", 60);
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
        LongStream.of(1, 2, 4, 12, 18, 221)
                .forEach(seed -> assertThat(failureOf(seed)).isEmpty());
    }

    @Test
    void seed_repeatsItsRun() {
        assertThat(new SpreadSimulation(7).run()).isEqualTo(new SpreadSimulation(7).run());
    }

    private static Optional<String> failureOf(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            String unused = run.watch(new SpreadSimulation(seed)::run);
            return Optional.empty();
        } catch (LockSimulation.Violation violation) {
            System.out.println("spread simulation: seed " + seed + ", " + violation.getMessage());
            return Optional.of("seed " + seed);
        }
    }
}
