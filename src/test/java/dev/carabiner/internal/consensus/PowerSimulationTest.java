package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.service.SimulationRun;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link PowerSimulation}. {@code -Dcarabiner.power=N} runs N seeds from {@code -Dcarabiner.first=S}
 * on; {@code -Dcarabiner.seed=S} repeats one seed and prints its events.
 */
class PowerSimulationTest {
    private static final long FIRST = Long.getLong("carabiner.first", 1);
    private static final long SEEDS = Long.getLong("carabiner.power", 400);

    @BeforeAll
    static void hush() {
        SimulationRun.hush();
    }

    @AfterAll
    static void speak() {
        SimulationRun.speak();
    }

    @Test
    void lossesOfPower_loseNoAnswer_andNeedNoOperator() {
        Long one = Long.getLong("carabiner.seed");
        if (one != null) {
            PowerSimulation simulation = new PowerSimulation(one);
            simulation.readAlong(System.out::println);
            assertThat(simulation.run().violations()).isEmpty();
            return;
        }
        Map<String, Integer> reached = new ConcurrentSkipListMap<>();
        List<Long> failed = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .filter(seed -> fails(seed, reached))
                .boxed()
                .toList();
        System.out.printf("power simulation: %d runs, %d failed, %s%n", SEEDS, failed.size(), reached);
        assertThat(failed).as("seeds, each for -Dcarabiner.seed=S").isEmpty();
        assertThat(reached)
                .containsKeys(
                        "begun anew",
                        "damaged journals",
                        "deleted directories",
                        "failed disks and applies",
                        "losses of power",
                        "old copies",
                        "torn tails");
    }

    private static boolean fails(long seed, Map<String, Integer> reached) {
        Outcome outcome;
        try {
            outcome = new PowerSimulation(seed).run();
        } catch (AssertionError | RuntimeException thrown) {
            outcome = new Outcome(List.of(thrown.toString()), Map.of());
        }
        outcome.reached().forEach((event, times) -> reached.merge(event, times, Integer::sum));
        outcome.violations().stream().limit(1).forEach(what -> System.out.println("seed " + seed + ": " + what));
        return !outcome.violations().isEmpty();
    }
}
