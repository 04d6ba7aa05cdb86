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
 * Checks that one slow disk neither slows the cluster nor costs a lease, and that the lead stays when
 * all disks are slow. {@code -Dcarabiner.disks=N} runs N seeds from {@code -Dcarabiner.first=S} on.
 */
class SlowDiskSimulationTest {
    private static final int SEEDS = Integer.getInteger("carabiner.disks", 2 * SlowDiskSimulation.CASES);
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
    void slowDisks_areNamedAndAvoided() {
        List<Callable<Optional<String>>> runs = LongStream.range(FIRST, FIRST + SEEDS)
                .<Callable<Optional<String>>>mapToObj(seed -> () -> failureOf(seed))
                .toList();

        assertThat(SimThreads.run(runs).stream().flatMap(Optional::stream))
                .as("replay: mvn -Pquick test -Dtest=SlowDiskSimulationTest -Dcarabiner.disks=1 -Dcarabiner.first=SEED")
                .isEmpty();
    }

    private static Optional<String> failureOf(long seed) {
        SlowDiskSimulation simulation = new SlowDiskSimulation(seed);
        if (SEEDS == 1) {
            simulation.scheduler().readAlong(System.out::println);
        }
        try (SimulationRun run = new SimulationRun()) {
            System.out.println("slow-disk simulation: seed " + seed + ", " + run.watch(simulation::run));
            return Optional.empty();
        } catch (LockSimulation.Violation violation) {
            return Optional.of("seed " + seed + ", " + violation.getMessage());
        }
    }
}
