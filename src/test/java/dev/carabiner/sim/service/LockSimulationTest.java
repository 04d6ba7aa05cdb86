package dev.carabiner.sim.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SeedRange;
import dev.carabiner.sim.SimThreads;
import dev.carabiner.sim.locks.Situations.Situation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Simulates whole clusters in one thread, each driven by one seed, and checks every promise of the
 * lock service on the result. {@code -Dcarabiner.seeds=N} runs N of them from
 * {@code -Dcarabiner.first=S} on; {@code -Dcarabiner.fault=NAME} passes over those without a
 * {@linkplain SimulationProfile.Fault fault}, and {@code -Dcarabiner.consensus=true} over those
 * whose registers are simulated; {@code -Dcarabiner.storm=SECONDS} makes each longer;
 * {@code -Dcarabiner.seed=S} runs one and prints its events.
 */
@ExtendWith(Hushed.class)
class LockSimulationTest {
    /** The number of seeds of {@code -Pslow}. They reach every {@link Situation}. */
    private static final int COVERING_SEEDS = 400;

    private static final SeedRange SEEDS = SeedRange.of(20, COVERING_SEEDS);

    @Test
    void noFaults_allPromisesHold() {
        try (SimulationRun run = new SimulationRun()) {
            for (long seed = 1; seed <= 5; seed++) {
                LockSimulation.Summary history = run.run(new LockSimulation(seed, SimulationProfile.CALM));
                assertThat(history.grants()).isGreaterThan(50);
            }
        }
    }

    @Test
    @Tag("slow")
    void mixedLimits_allPromisesHold() {
        assertThat(SimulationTally.of(SimulationTally.Kind.ANY, SimulationClient.FIRST_SEED_WITH_MIXED_LIMITS, 30)
                        .failures())
                .isEmpty();
    }

    @Test
    @Tag("seeded")
    void anyFaults_allPromisesHold() {
        if (SEEDS.isReplay()) {
            tell(SEEDS.first());
            return;
        }
        SimulationTally tally = SimulationTally.of(SimulationTally.Kind.ANY, SEEDS.first(), SEEDS.count());
        System.out.println(tally);
        assertThat(tally.failures()).as("each with the command that replays it").isEmpty();
        // Otherwise the faults are so strong, or so weak, that the run proves nothing.
        assertThat(tally.grantsPerMinute()).isBetween(20L, 300L);
        if (tally.seeds() == SEEDS.count() && SEEDS.count() >= COVERING_SEEDS) {
            assertThat(tally.reached())
                    .containsKeys(Arrays.stream(Situation.values())
                            .map(Situation::name)
                            .toArray(String[]::new));
            for (Situation usual :
                    List.of(Situation.SEED_WITH_SET, Situation.SEED_WITH_MINIMUM_HOLD, Situation.SEED_WITH_DOWNGRADE)) {
                assertThat(tally.reached().get(usual.name())).as(usual.name()).isGreaterThan(SEEDS.count() * 3 / 4);
            }
        }
    }

    private static void tell(long seed) {
        LockSimulation simulation = new LockSimulation(seed);
        simulation.scheduler().readAlong(System.out::println);
        try (SimulationRun run = new SimulationRun()) {
            System.out.println(run.run(simulation));
        }
    }

    /**
     * All registers are lost while the wall clock goes back: the only case in which tokens may
     * repeat. The test shows that nothing else breaks, because holders rely on monotonic clocks.
     */
    @Test
    @Tag("seeded")
    void registersLostAndWallClockBack_breaksTokensAndNothingElse() {
        int seeds = SEEDS.count() / 10;
        List<Callable<List<String>>> runs = LongStream.rangeClosed(1, seeds)
                .<Callable<List<String>>>mapToObj(seed -> () -> broken(seed))
                .toList();
        Map<String, Integer> broken = new TreeMap<>();
        SimThreads.run(runs)
                .forEach(invariants -> invariants.forEach(invariant -> broken.merge(invariant, 1, Integer::sum)));
        System.out.printf("registers lost and wall clock back an hour: %d seeds, broken: %s%n", seeds, broken);
        assertThat(Set.of("TokenCheck")).containsAll(broken.keySet());
        assertThat(broken).as("tokens, or the clock has not gone back").containsKey("TokenCheck");
    }

    private static List<String> broken(long seed) {
        try (SimulationRun run = new SimulationRun()) {
            var _ = run.run(new LockSimulation(seed, SimulationProfile.lostWithClockBack(seed)));
            return List.of();
        } catch (LockSimulation.Violation violation) {
            return violation.invariants();
        }
    }

    @Test
    void sameSeed_givesTheSameRun() {
        try (SimulationRun run = new SimulationRun()) {
            LockSimulation first = new LockSimulation(42);
            LockSimulation second = new LockSimulation(42);
            assertThat(run.run(first)).isEqualTo(run.run(second));
            assertThat(first.scheduler().traceHash())
                    .isEqualTo(second.scheduler().traceHash());
            LockSimulation other = new LockSimulation(43);
            assertThat(run.run(other).calls()).isPositive();
            assertThat(other.scheduler().traceHash())
                    .isNotEqualTo(first.scheduler().traceHash());
        }
    }

    @Test
    void sameSeed_withProductionHolders_givesTheSameRun() {
        try (SimulationRun run = new SimulationRun()) {
            LockSimulation first = new LockSimulation(1);
            LockSimulation second = new LockSimulation(1);
            assertThat(run.run(first).reached())
                    .containsKeys("work under WITH_LOCK", "a shutdown of a member with holders")
                    .isEqualTo(run.run(second).reached());
            assertThat(first.scheduler().traceHash())
                    .isEqualTo(second.scheduler().traceHash());
        }
    }
}
