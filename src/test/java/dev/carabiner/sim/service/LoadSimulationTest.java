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

/**
 * Checks that a crowd makes a cluster slower, and costs nobody a lease. {@code -Dcarabiner.loads=N}
 * runs N seeds from {@code -Dcarabiner.first=S} on. The loads take turns.
 */
class LoadSimulationTest {
    private static final int SEEDS = Integer.getInteger("carabiner.loads", LoadSimulation.Load.values().length);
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
    void anyCrowd_staysInBoundsAndCostsNoLease() {
        List<Callable<Optional<String>>> runs = LongStream.range(FIRST, FIRST + SEEDS)
                .<Callable<Optional<String>>>mapToObj(seed -> () -> failureOf(seed))
                .toList();

        assertThat(SimThreads.run(runs).stream().flatMap(Optional::stream))
                .as("replay: mvn -q test -Dtest=LoadSimulationTest -Dcarabiner.loads=1 -Dcarabiner.first=SEED")
                .isEmpty();
    }

    @Test
    void modestReader_behindARoundOfOverThreeSeconds_mayBeRefused() {
        assertThat(failureOf(11)).isEmpty();
    }

    private static Optional<String> failureOf(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            System.out.println("load simulation: seed " + seed + ", " + run.watch(new LoadSimulation(seed)::run));
            return Optional.empty();
        } catch (LockSimulation.Violation violation) {
            String failure = "seed " + seed + ", " + violation.getMessage();
            System.out.println("load simulation: " + failure);
            return Optional.of(failure);
        }
    }
}
