package dev.carabiner.sim.service;

import dev.carabiner.sim.SeedRange;
import dev.carabiner.sim.service.LoadCluster.Machines;
import dev.carabiner.sim.service.LoadSimulation.Load;
import dev.carabiner.sim.service.LoadSimulation.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that a crowd makes a cluster slower, and costs nobody a lease. The loads take turns.
 */
@ExtendWith(Hushed.class)
class LoadSimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(Load.values().length, Load.values().length);

    @Test
    @Tag("slow")
    void anyCrowd_staysInBoundsAndCostsNoLease() {
        SEEDS.assertClean(seed -> check(seed, Scenario.of(seed)));
    }

    @Test
    void burst_whoseStarvedLeaderIsPaused_costsNoLease() {
        check(45, new Scenario(Load.BURST, LoadFault.Kind.PAUSE, Machines.STARVED, false, false));
    }

    @Test
    void client_ofAStuckMember_keepsItsLeases() {
        check(1, new Scenario(Load.READERS, LoadFault.Kind.STUCK, Machines.STARVED, false, false));
    }

    private static void check(long seed, Scenario scenario) {
        try (SimulationRun run = new SimulationRun()) {
            System.out.println(
                    "load simulation: seed " + seed + ", " + run.watch(new LoadSimulation(seed, scenario)::run));
        }
    }
}
