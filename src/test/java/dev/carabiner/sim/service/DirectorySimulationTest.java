package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Simulates clusters whose members have data directories and lose their power, and checks every
 * promise of the lock service. It takes the properties of {@link LockSimulationTest}.
 */
@ExtendWith(Hushed.class)
class DirectorySimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(20, 100);

    @Test
    @Tag("seeded")
    void anyOutages_allPromisesHold() {
        if (SEEDS.isReplay()) {
            LockSimulation simulation = simulation(SEEDS.first());
            simulation.scheduler().readAlong(System.out::println);
            try (SimulationRun run = new SimulationRun()) {
                System.out.println(run.run(simulation));
            }
            return;
        }
        SimulationTally tally = SimulationTally.of(SimulationTally.Kind.DIRECTORIES, SEEDS.first(), SEEDS.count());
        System.out.println(tally);
        assertThat(tally.failures()).as("each with the command that replays it").isEmpty();
        // Otherwise the faults are so strong, or so weak, that the run proves nothing.
        assertThat(tally.grantsPerMinute()).isBetween(20L, 300L);
        assertThat(tally.reached().get(SimulationOutages.ON_MAJORITY)).isGreaterThan(tally.seeds() / 4);
        assertThat(tally.reached().get(SimulationOutages.ON_ALL)).isGreaterThan(tally.seeds() / 4);
        assertThat(tally.reached()).containsKeys("an answered count", "a torn journal");
    }

    @Test
    void sameSeed_givesTheSameRun() {
        try (SimulationRun run = new SimulationRun()) {
            LockSimulation first = simulation(1);
            LockSimulation second = simulation(1);
            assertThat(run.run(first)).isEqualTo(run.run(second));
            assertThat(first.scheduler().traceHash())
                    .isEqualTo(second.scheduler().traceHash());
        }
    }

    private static LockSimulation simulation(long seed) {
        return new LockSimulation(seed, SimulationProfile.withDirectories(seed));
    }
}
