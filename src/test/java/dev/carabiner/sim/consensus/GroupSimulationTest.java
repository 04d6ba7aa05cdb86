package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SeedRange;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.service.Hushed;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs {@link GroupSimulation} and {@link FormingSimulation} for several lengths of
 * {@code cluster.join} and values of {@code cluster.raft}.
 */
@ExtendWith(Hushed.class)
class GroupSimulationTest {
    /** So many seeds reach every rare event. */
    private static final int COVERING_SEEDS = 300;

    private static final SeedRange SEEDS = SeedRange.of(10, COVERING_SEEDS);

    @Test
    void restart_ofThreeOfFiveBehindAPartition_formsNoSecondGroup() {
        Outcome outcome = new GroupSimulation(1, new Setup(5, 5, new VoterPlan(3))).restartBesideAMajority();

        assertThat(outcome.violations()).isEmpty();
    }

    @Test
    @Tag("seeded")
    void anyStart_formsOneGroup() {
        SEEDS.assertClean(seed -> {
            FormingSimulation simulation = new FormingSimulation(seed);
            if (SEEDS.isReplay()) {
                simulation.readAlong(System.out::println);
            }
            assertThat(simulation.run().violations()).isEmpty();
        });
    }

    @Test
    @Tag("seeded")
    void anyFaults_loseNoLivingGroup_andLeaveNoneStuck() {
        if (SEEDS.isReplay()) {
            GroupSimulation simulation = new GroupSimulation(SEEDS.first());
            simulation.readAlong(System.out::println);
            assertThat(simulation.run().violations()).isEmpty();
            return;
        }
        Map<String, Integer> reached = new ConcurrentSkipListMap<>();

        SEEDS.assertClean(seed -> {
            Outcome outcome = new GroupSimulation(seed).run();
            outcome.reached().forEach((event, times) -> reached.merge(event, times, Integer::sum));
            assertThat(outcome.violations()).isEmpty();
        });
        System.out.println("group simulation reached " + reached);
        if (SEEDS.count() >= COVERING_SEEDS) {
            assertThat(reached)
                    .containsKeys("begun anew", "failed applies", "followers far behind", "given way", "gone on alone");
        }
    }
}
