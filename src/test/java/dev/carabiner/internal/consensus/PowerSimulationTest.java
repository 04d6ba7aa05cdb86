package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import dev.carabiner.internal.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.service.SimulationRun;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link PowerSimulation} and {@link OperatorSimulation}.
 * {@code -Dcarabiner.power=N} runs N seeds from {@code -Dcarabiner.first=S}
 * on; {@code -Dcarabiner.seed=S} repeats one seed and prints its events.
 */
@Tag("seeded")
class PowerSimulationTest {
    /** So many seeds reach every rare event. */
    private static final int COVERING_SEEDS = 400;

    private static final long FIRST = Long.getLong("carabiner.first", 1);
    private static final long SEEDS = Seeds.count("carabiner.power", 40, COVERING_SEEDS);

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
        assertClean(
                "power",
                seed -> new PowerSimulation(seed).run(),
                "begun anew",
                "damaged journals",
                "deleted directories",
                "failed disks and applies",
                "losses of power",
                "old copies",
                "torn tails");
    }

    @Test
    void operator_besideOneFault_losesNoState_andIsServedByAnyQuorum() {
        Long one = Long.getLong("carabiner.seed");
        if (one != null) {
            OperatorSimulation simulation = new OperatorSimulation(one);
            simulation.readAlong(System.out::println);
            assertThat(simulation.run().violations()).isEmpty();
            return;
        }
        assertClean(
                "operator",
                seed -> new OperatorSimulation(seed).run(),
                "added directories",
                "begun anew",
                "begun anew from a copy",
                "changed numbers of voters",
                "deleted directories",
                "forks that the restored won",
                "kept seats",
                "reported forks");
    }

    private static void assertClean(String name, LongFunction<Outcome> simulation, String... rareEvents) {
        Map<String, Integer> reached = new ConcurrentSkipListMap<>();
        List<Long> failed = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .filter(seed -> fails(simulation, seed, reached))
                .boxed()
                .toList();
        System.out.printf("%s simulation: %d runs, %d failed, %s%n", name, SEEDS, failed.size(), reached);
        assertThat(failed).as("seeds, each for -Dcarabiner.seed=S").isEmpty();
        if (SEEDS >= COVERING_SEEDS) {
            assertThat(reached).containsKeys(rareEvents);
        }
    }

    private static boolean fails(LongFunction<Outcome> simulation, long seed, Map<String, Integer> reached) {
        Outcome outcome;
        try {
            outcome = simulation.apply(seed);
        } catch (AssertionError | RuntimeException thrown) {
            outcome = new Outcome(List.of(thrown.toString()), Map.of());
        }
        outcome.reached().forEach((event, times) -> reached.merge(event, times, Integer::sum));
        outcome.violations().stream().limit(1).forEach(what -> System.out.println("seed " + seed + ": " + what));
        return !outcome.violations().isEmpty();
    }
}
