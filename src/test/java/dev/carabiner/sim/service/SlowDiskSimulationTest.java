package dev.carabiner.sim.service;

import dev.carabiner.sim.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that one slow disk neither slows the cluster nor costs a lease, and that the lead stays when
 * all disks are slow.
 */
@ExtendWith(Hushed.class)
class SlowDiskSimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(4, 2 * SlowDiskSimulation.CASES);

    @Test
    @Tag("seeded")
    void slowDisks_areNamedAndAvoided() {
        SEEDS.assertClean(SlowDiskSimulationTest::check);
    }

    private static void check(long seed) {
        SlowDiskSimulation simulation = new SlowDiskSimulation(seed);
        if (SEEDS.isReplay()) {
            simulation.scheduler().readAlong(System.out::println);
        }
        try (SimulationRun run = new SimulationRun()) {
            System.out.println("slow-disk simulation: seed " + seed + ", " + run.watch(simulation::run));
        }
    }
}
