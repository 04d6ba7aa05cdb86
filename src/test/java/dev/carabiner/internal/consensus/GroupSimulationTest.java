package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import dev.carabiner.internal.consensus.GroupSimulation.Outcome;
import dev.carabiner.internal.consensus.GroupSimulation.Setup;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.service.SimulationRun;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link GroupSimulation} for several lengths of {@code cluster.join} and values of
 * {@code cluster.raft}. {@code -Dcarabiner.groups=N} runs N seeds from {@code -Dcarabiner.first=S}
 * on; {@code -Dcarabiner.seed=S} repeats one seed and prints its events.
 */
class GroupSimulationTest {
    /** So many seeds reach every rare event. */
    private static final int COVERING_SEEDS = 300;

    private static final long FIRST = Long.getLong("carabiner.first", 1);
    private static final long SEEDS = Seeds.count("carabiner.groups", 30, COVERING_SEEDS);

    @BeforeAll
    static void hush() {
        SimulationRun.hush();
    }

    @AfterAll
    static void speak() {
        SimulationRun.speak();
    }

    @Test
    void restart_ofThreeOfFiveBehindAPartition_formsNoSecondGroup() {
        Outcome outcome = new GroupSimulation(1, new Setup(5, 5, new VoterPlan(3, true))).restartBesideAMajority();

        assertThat(outcome.violations()).isEmpty();
    }

    @Test
    @Tag("seeded")
    void anyFaults_loseNoLivingGroup_andLeaveNoneStuck() {
        Long one = Long.getLong("carabiner.seed");
        if (one != null) {
            GroupSimulation simulation = new GroupSimulation(one);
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

        System.out.printf("group simulation: %d runs, %d failed, %s%n", SEEDS, failed.size(), reached);
        assertThat(failed).as("seeds, each for -Dcarabiner.seed=S").isEmpty();
        if (SEEDS >= COVERING_SEEDS) {
            assertThat(reached)
                    .containsKeys("begun anew", "failed applies", "followers far behind", "given way", "gone on alone");
        }
    }

    private static boolean fails(long seed, Map<String, Integer> reached) {
        Outcome outcome = new GroupSimulation(seed).run();
        outcome.reached().forEach((event, times) -> reached.merge(event, times, Integer::sum));
        outcome.violations().stream().limit(1).forEach(what -> System.out.println("seed " + seed + ": " + what));
        return !outcome.violations().isEmpty();
    }
}
