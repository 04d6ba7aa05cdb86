package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SeedRange;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.service.Hushed;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs {@link PowerSimulation} and {@link OperatorSimulation}.
 */
@Tag("seeded")
@ExtendWith(Hushed.class)
class PowerSimulationTest {
    /** So many seeds reach every rare event. */
    private static final int COVERING_SEEDS = 400;

    private static final SeedRange SEEDS = SeedRange.of(10, COVERING_SEEDS);

    @Test
    void lossesOfPower_loseNoAnswer_andNeedNoOperator() {
        if (SEEDS.isReplay()) {
            PowerSimulation simulation = new PowerSimulation(SEEDS.first());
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
        if (SEEDS.isReplay()) {
            OperatorSimulation simulation = new OperatorSimulation(SEEDS.first());
            simulation.readAlong(System.out::println);
            assertThat(simulation.run().violations()).isEmpty();
            return;
        }
        assertClean(
                "operator",
                seed -> new OperatorSimulation(seed).run(),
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
        SEEDS.assertClean(seed -> {
            Outcome outcome = simulation.apply(seed);
            outcome.reached().forEach((event, times) -> reached.merge(event, times, Integer::sum));
            assertThat(outcome.violations()).isEmpty();
        });
        System.out.println(name + " simulation reached " + reached);
        if (SEEDS.count() >= COVERING_SEEDS) {
            assertThat(reached).containsKeys(rareEvents);
        }
    }
}
