package dev.carabiner.internal.consensus.leader;

import static dev.carabiner.internal.consensus.leader.LeaderDecision.handOver;
import static dev.carabiner.internal.consensus.leader.LeaderDecision.stay;
import static dev.carabiner.internal.consensus.leader.LeaderDecision.stepDown;
import static dev.carabiner.internal.consensus.leader.LeaderRules.decide;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.leader.LeaderDecision.Reason;
import dev.carabiner.internal.consensus.leader.Occasion.Advantage;
import dev.carabiner.internal.consensus.leader.Occasion.Bottleneck;
import dev.carabiner.internal.consensus.leader.Occasion.Comparison;
import dev.carabiner.internal.consensus.leader.Occasion.Fitness;
import dev.carabiner.internal.consensus.leader.Occasion.HandoverCost;
import dev.carabiner.internal.consensus.leader.Occasion.NextGeneration;
import dev.carabiner.internal.consensus.leader.Occasion.Shutdown;
import dev.carabiner.internal.consensus.leader.Occasion.Starvation;
import dev.carabiner.internal.consensus.leader.Occasion.Tick;
import dev.carabiner.internal.ports.RingView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LeaderRulesTest {
    private static final Optional<Duration> NEVER = Optional.empty();
    private static final Duration WARM = Duration.ofMinutes(1);
    private static final Duration COLD = WARM.minusMillis(1);
    private static final Fitness STARVED = new Fitness(Bottleneck.PROCESSOR, true, NEVER);
    private static final Starvation NO_SIGNS = new Starvation(NEVER, NEVER, false, WARM);
    private static final Starvation ALL_SIGNS = new Starvation(millisAgo(0), millisAgo(0), true, COLD);
    private static final Optional<Advantage> NO_BETTER = Optional.empty();
    private static final HandoverCost SMALL = new HandoverCost(RingView.LARGE_TABLE_BYTES - 1, Duration.ZERO);
    private static final HandoverCost LARGE_AND_NEAR =
            new HandoverCost(RingView.LARGE_TABLE_BYTES, Duration.ofMillis(49));
    private static final HandoverCost LARGE_AND_FAR =
            new HandoverCost(RingView.LARGE_TABLE_BYTES, Duration.ofMillis(50));

    private static Optional<Duration> millisAgo(long millis) {
        return Optional.of(Duration.ofMillis(millis));
    }

    private static Optional<Advantage> betterFor(long millis) {
        return Optional.of(new Advantage(Duration.ofMillis(millis), NEVER));
    }

    private static Optional<Advantage> betterAfterHandover(long millis) {
        return Optional.of(new Advantage(Duration.ofHours(1), millisAgo(millis)));
    }

    @Test
    void tick_withoutABottleneck_stays() {
        assertThat(decide(new Tick(new Fitness(Bottleneck.NONE, true, NEVER), NO_SIGNS)))
                .isEqualTo(stay(Reason.FIT));
    }

    @Test
    void tick_withASlowDisk_stepsDownDespiteAllSignsOfStarvation() {
        assertThat(decide(new Tick(new Fitness(Bottleneck.DISK, true, NEVER), ALL_SIGNS)))
                .isEqualTo(stepDown(Reason.SLOW_DISK));
    }

    @Test
    void tick_starved_stepsDown() {
        assertThat(decide(new Tick(STARVED, NO_SIGNS))).isEqualTo(stepDown(Reason.STARVED));
    }

    @Test
    void tick_starvedWhileCompiling_staysForTenSeconds() {
        assertThat(decide(new Tick(STARVED, new Starvation(millisAgo(9_999), NEVER, false, WARM))))
                .isEqualTo(stay(Reason.COMPILING));
        assertThat(decide(new Tick(STARVED, new Starvation(millisAgo(10_000), NEVER, false, WARM))))
                .isEqualTo(stepDown(Reason.STARVED));
    }

    @Test
    void tick_afterAllVotersWereStarved_staysForTenMinutes() {
        assertThat(decide(new Tick(STARVED, new Starvation(NEVER, millisAgo(599_999), false, WARM))))
                .isEqualTo(stay(Reason.ALL_STARVED));
        assertThat(decide(new Tick(STARVED, new Starvation(NEVER, millisAgo(600_000), false, WARM))))
                .isEqualTo(stepDown(Reason.STARVED));
    }

    @Test
    void tick_afterOneVoterWasStarved_staysInItsFirstMinute() {
        assertThat(decide(new Tick(STARVED, new Starvation(NEVER, NEVER, true, COLD))))
                .isEqualTo(stay(Reason.WARMING_UP));
        assertThat(decide(new Tick(STARVED, new Starvation(NEVER, NEVER, true, WARM))))
                .isEqualTo(stepDown(Reason.STARVED));
        assertThat(decide(new Tick(STARVED, new Starvation(NEVER, NEVER, false, COLD))))
                .isEqualTo(stepDown(Reason.STARVED));
    }

    @Test
    void tick_withoutAHealthyQuorum_stays() {
        assertThat(decide(new Tick(new Fitness(Bottleneck.DISK, false, NEVER), NO_SIGNS)))
                .isEqualTo(stay(Reason.NEEDED_FOR_QUORUM));
    }

    @Test
    void tick_afterSteppingDown_staysForTenSeconds() {
        assertThat(decide(new Tick(new Fitness(Bottleneck.DISK, true, millisAgo(9_999)), NO_SIGNS)))
                .isEqualTo(stay(Reason.TOO_SOON));
        assertThat(decide(new Tick(new Fitness(Bottleneck.DISK, true, millisAgo(10_000)), NO_SIGNS)))
                .isEqualTo(stepDown(Reason.SLOW_DISK));
    }

    @Test
    void tick_withSeveralReasonsToStay_namesTheFirst() {
        Fitness fit = new Fitness(Bottleneck.NONE, false, millisAgo(0));
        Fitness starved = new Fitness(Bottleneck.PROCESSOR, false, millisAgo(0));

        assertThat(decide(new Tick(fit, ALL_SIGNS))).isEqualTo(stay(Reason.FIT));
        assertThat(decide(new Tick(starved, ALL_SIGNS))).isEqualTo(stay(Reason.COMPILING));
        assertThat(decide(new Tick(starved, new Starvation(NEVER, millisAgo(0), true, COLD))))
                .isEqualTo(stay(Reason.ALL_STARVED));
        assertThat(decide(new Tick(starved, new Starvation(NEVER, NEVER, true, COLD))))
                .isEqualTo(stay(Reason.WARMING_UP));
        assertThat(decide(new Tick(starved, NO_SIGNS))).isEqualTo(stay(Reason.NEEDED_FOR_QUORUM));
    }

    @Test
    void comparison_withoutAnAdvantage_stays() {
        assertThat(decide(new Comparison("b", NO_BETTER, NO_BETTER))).isEqualTo(stay(Reason.FIT));
    }

    @Test
    void comparison_withMoreReach_handsOverAfterTwoSeconds() {
        assertThat(decide(new Comparison("b", betterFor(1_999), NO_BETTER))).isEqualTo(stay(Reason.TOO_SOON));
        assertThat(decide(new Comparison("b", betterFor(2_000), NO_BETTER))).isEqualTo(handOver("b", Reason.REACH));
    }

    @Test
    void comparison_withAPreferredFollower_handsOverAfterTenSeconds() {
        assertThat(decide(new Comparison("b", NO_BETTER, betterFor(9_999)))).isEqualTo(stay(Reason.TOO_SOON));
        assertThat(decide(new Comparison("b", NO_BETTER, betterFor(10_000))))
                .isEqualTo(handOver("b", Reason.PREFERENCE));
    }

    @Test
    void comparison_afterAHandover_staysForTenSeconds() {
        assertThat(decide(new Comparison("b", betterAfterHandover(9_999), betterAfterHandover(9_999))))
                .isEqualTo(stay(Reason.TOO_SOON));
        assertThat(decide(new Comparison("b", betterAfterHandover(10_000), NO_BETTER)))
                .isEqualTo(handOver("b", Reason.REACH));
    }

    @Test
    void comparison_withBothAdvantages_namesReachIfItIsDue() {
        assertThat(decide(new Comparison("b", betterFor(2_000), betterFor(10_000))))
                .isEqualTo(handOver("b", Reason.REACH));
        assertThat(decide(new Comparison("b", betterFor(1_999), betterFor(10_000))))
                .isEqualTo(handOver("b", Reason.PREFERENCE));
    }

    @Test
    void shutdown_besideAQuorum_handsOverToTheBest() {
        assertThat(decide(new Shutdown(List.of("b", "c"), 2, SMALL))).isEqualTo(handOver("b", Reason.STOPPING));
    }

    @Test
    void shutdown_withALargeTable_staysIfTheQuorumIsNear() {
        assertThat(decide(new Shutdown(List.of("b", "c"), 2, LARGE_AND_NEAR))).isEqualTo(stay(Reason.LARGE_TABLE));
        assertThat(decide(new Shutdown(List.of("b", "c"), 2, LARGE_AND_FAR))).isEqualTo(handOver("b", Reason.STOPPING));
    }

    @Test
    void shutdown_withTooFewSuccessors_staysWithAnyTable() {
        assertThat(decide(new Shutdown(List.of("b"), 2, SMALL))).isEqualTo(stay(Reason.NEEDED_FOR_QUORUM));
        assertThat(decide(new Shutdown(List.of("b"), 2, LARGE_AND_NEAR))).isEqualTo(stay(Reason.NEEDED_FOR_QUORUM));
    }

    @Test
    void nextGeneration_withASeat_staysUnlessItStops() {
        assertThat(decide(new NextGeneration(true, false, Optional.of("b"), SMALL)))
                .isEqualTo(stay(Reason.FIT));
        assertThat(decide(new NextGeneration(true, true, Optional.of("b"), SMALL)))
                .isEqualTo(handOver("b", Reason.STOPPING));
    }

    @Test
    void nextGeneration_withoutASeat_namesASuccessorOnlyIfTheShardsMovedFirst() {
        assertThat(decide(new NextGeneration(false, false, Optional.of("b"), LARGE_AND_NEAR)))
                .isEqualTo(handOver("b", Reason.NO_SEAT));
        assertThat(decide(new NextGeneration(false, true, Optional.of("b"), SMALL)))
                .isEqualTo(stepDown(Reason.NO_SEAT));
    }

    @Test
    void nextGeneration_withoutASuccessor_stepsDown() {
        assertThat(decide(new NextGeneration(true, true, Optional.empty(), SMALL)))
                .isEqualTo(stepDown(Reason.STOPPING));
        assertThat(decide(new NextGeneration(false, false, Optional.empty(), LARGE_AND_NEAR)))
                .isEqualTo(stepDown(Reason.NO_SEAT));
    }
}
