package dev.carabiner.internal.consensus.leader;

import static dev.carabiner.internal.consensus.leader.LeaderDecision.handOver;
import static dev.carabiner.internal.consensus.leader.LeaderDecision.stay;
import static dev.carabiner.internal.consensus.leader.LeaderDecision.stepDown;

import dev.carabiner.internal.consensus.leader.LeaderDecision.Reason;
import dev.carabiner.internal.consensus.leader.Occasion.Advantage;
import dev.carabiner.internal.consensus.leader.Occasion.Comparison;
import dev.carabiner.internal.consensus.leader.Occasion.Fitness;
import dev.carabiner.internal.consensus.leader.Occasion.HandoverCost;
import dev.carabiner.internal.consensus.leader.Occasion.NextGeneration;
import dev.carabiner.internal.consensus.leader.Occasion.Shutdown;
import dev.carabiner.internal.consensus.leader.Occasion.Starvation;
import dev.carabiner.internal.consensus.leader.Occasion.Tick;
import dev.carabiner.internal.ports.RingView;
import java.time.Duration;
import java.util.Optional;

/** Decides whether the leader stays, steps down or hands over. Pure. */
final class LeaderRules {
    /** The shortest time after which a member gives way again for the same kind of reason. */
    static final Duration HANDOVER_INTERVAL = Duration.ofSeconds(10);

    /**
     * How long a follower must reach more members. Voters notice a dead member at different times,
     * and the one that notices last seems to reach more until then.
     */
    private static final Duration REACH_DELAY = Duration.ofSeconds(2);

    /** How long a follower must be healthy, and better by priority or distance. */
    private static final Duration PREFERENCE_DELAY = Duration.ofSeconds(10);

    /** How long a starved leader may stay while it compiles. Starved compilers never finish. */
    private static final Duration COMPILING_LIMIT = Duration.ofSeconds(10);

    /** For how long the compilers of a new JVM can starve its event loop. */
    private static final Duration WARM_UP_PERIOD = Duration.ofMinutes(1);

    /**
     * For how long a starved leader stays if all voters were starved in turn. Only a try shows
     * whether one has recovered.
     */
    private static final Duration STAY_PERIOD = Duration.ofMinutes(10);

    /** A quorum is near if the round trip to it is shorter than this. */
    private static final Duration NEAR_LIMIT = Duration.ofMillis(50);

    private LeaderRules() {}

    static LeaderDecision decide(Occasion occasion) {
        return switch (occasion) {
            case Tick tick -> tick(tick);
            case Comparison comparison -> comparison(comparison);
            case Shutdown shutdown -> shutdown(shutdown);
            case NextGeneration next -> nextGeneration(next);
        };
    }

    /** A slow leader names no successor, because the seal would have to wait for this very member. */
    private static LeaderDecision tick(Tick tick) {
        return switch (tick.fitness().bottleneck()) {
            case NONE -> stay(Reason.FIT);
            case DISK -> stepDownIfPossible(tick.fitness(), Reason.SLOW_DISK);
            case PROCESSOR ->
                reasonToStay(tick.starvation())
                        .map(LeaderDecision::stay)
                        .orElseGet(() -> stepDownIfPossible(tick.fitness(), Reason.STARVED));
        };
    }

    /** Reach comes first: a member that does not reach the leader cannot use the registers. */
    private static LeaderDecision comparison(Comparison comparison) {
        if (isDue(comparison.reach(), REACH_DELAY)) {
            return handOver(comparison.follower(), Reason.REACH);
        }
        if (isDue(comparison.preference(), PREFERENCE_DELAY)) {
            return handOver(comparison.follower(), Reason.PREFERENCE);
        }
        boolean isBetter =
                comparison.reach().isPresent() || comparison.preference().isPresent();
        return stay(isBetter ? Reason.TOO_SOON : Reason.FIT);
    }

    /** The lead moves first, so that the shards move only once, to the new leader. */
    private static LeaderDecision shutdown(Shutdown shutdown) {
        if (shutdown.successors().size() < shutdown.majority()) {
            return stay(Reason.NEEDED_FOR_QUORUM);
        }
        return movesShardsFirst(shutdown.cost())
                ? stay(Reason.LARGE_TABLE)
                : handOver(shutdown.successors().get(0), Reason.STOPPING);
    }

    private static LeaderDecision nextGeneration(NextGeneration next) {
        if (next.keepsSeat()) {
            return next.stopping() ? giveWay(next, Reason.STOPPING) : stay(Reason.FIT);
        }
        // Name a successor only if the shards moved first. Otherwise the leader has already looked
        // for one, when its shutdown began.
        return movesShardsFirst(next.cost()) ? giveWay(next, Reason.NO_SEAT) : stepDown(Reason.NO_SEAT);
    }

    private static LeaderDecision stepDownIfPossible(Fitness fitness, Reason reason) {
        if (!fitness.healthyQuorum()) {
            return stay(Reason.NEEDED_FOR_QUORUM);
        }
        return isWithin(fitness.sinceStepDown(), HANDOVER_INTERVAL) ? stay(Reason.TOO_SOON) : stepDown(reason);
    }

    private static Optional<Reason> reasonToStay(Starvation starvation) {
        if (isWithin(starvation.compiling(), COMPILING_LIMIT)) {
            return Optional.of(Reason.COMPILING);
        }
        if (isWithin(starvation.sinceAllGaveWay(), STAY_PERIOD)) {
            return Optional.of(Reason.ALL_STARVED);
        }
        if (starvation.anyGaveWay() && starvation.uptime().compareTo(WARM_UP_PERIOD) < 0) {
            return Optional.of(Reason.WARMING_UP);
        }
        return Optional.empty();
    }

    private static boolean isDue(Optional<Advantage> advantage, Duration delay) {
        return advantage.isPresent()
                && advantage.get().lasted().compareTo(delay) >= 0
                && !isWithin(advantage.get().sinceHandover(), HANDOVER_INTERVAL);
    }

    private static boolean isWithin(Optional<Duration> elapsed, Duration period) {
        return elapsed.isPresent() && elapsed.get().compareTo(period) < 0;
    }

    /**
     * The shards of a large table do not follow the lead, and a new leader that is busy claiming them
     * would delay every commit. But moving them first takes more round trips, so the quorum must be near.
     */
    private static boolean movesShardsFirst(HandoverCost cost) {
        return cost.registerBytes() >= RingView.LARGE_TABLE_BYTES
                && cost.toQuorum().compareTo(NEAR_LIMIT) < 0;
    }

    private static LeaderDecision giveWay(NextGeneration next, Reason reason) {
        return next.successor().map(id -> handOver(id, reason)).orElseGet(() -> stepDown(reason));
    }
}
