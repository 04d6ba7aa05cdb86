package dev.carabiner.sim.service;

import dev.carabiner.sim.SeedRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that a crowd makes a cluster slower, and costs nobody a lease. The loads take turns.
 */
@ExtendWith(Hushed.class)
class LoadSimulationTest {
    private static final SeedRange SEEDS =
            SeedRange.of(LoadSimulation.Load.values().length, LoadSimulation.Load.values().length);

    @Test
    void anyCrowd_staysInBoundsAndCostsNoLease() {
        SEEDS.assertClean(LoadSimulationTest::check);
    }

    @Test
    void modestReader_behindARoundOfOverThreeSeconds_mayBeRefused() {
        check(11);
    }

    private static void check(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            System.out.println("load simulation: seed " + seed + ", " + run.watch(new LoadSimulation(seed)::run));
        }
    }
}
