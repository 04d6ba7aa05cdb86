package dev.carabiner.internal.consensus.leader;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A moment at which the lead may move, with all that {@link LeaderRules} needs to know of it. */
sealed interface Occasion {
    /** The leader checks its own health. */
    record Tick(Fitness fitness, Starvation starvation) implements Occasion {}

    /**
     * A follower has announced itself, and the leader compares itself with it.
     *
     * @param reach present if the follower reaches more members
     * @param preference present if it is up to date, and clearly better by priority or distance
     */
    record Comparison(String follower, Optional<Advantage> reach, Optional<Advantage> preference) implements Occasion {}

    /**
     * The leader begins to shut down.
     *
     * @param successors the followers that are up to date and could lead, the best first
     */
    record Shutdown(List<String> successors, int majority, HandoverCost cost) implements Occasion {
        public Shutdown {
            successors = List.copyOf(successors);
        }
    }

    /**
     * The leader has chosen the voters of the next generation, and its seal may name their leader.
     *
     * @param keepsSeat whether the leader is one of these voters
     * @param stopping whether it shuts down, and will come back with its data directory
     * @param successor the best of these voters that is reachable and does not shut down
     */
    record NextGeneration(boolean keepsSeat, boolean stopping, Optional<String> successor, HandoverCost cost)
            implements Occasion {}

    /** What makes a member slow. */
    enum Bottleneck {
        NONE,
        DISK,
        PROCESSOR
    }

    /**
     * How the leader and its followers keep up.
     *
     * @param healthyQuorum whether the healthy followers that could take over are a quorum
     * @param sinceStepDown empty if the leader has not stepped down since it became slow
     */
    record Fitness(Bottleneck bottleneck, boolean healthyQuorum, Optional<Duration> sinceStepDown) {}

    /**
     * The signs that a successor would lack processor time too.
     *
     * @param compiling how long the leader has been starved while healthy followers could have
     *     taken over. Empty unless its JIT compilers may be the cause
     * @param sinceAllGaveWay since the leader last saw that each voter had given way while starved.
     *     Empty again once the leader has recovered, or a member has disconnected
     * @param anyGaveWay whether a voter has recently given way while starved
     * @param uptime of the leader
     */
    record Starvation(
            Optional<Duration> compiling, Optional<Duration> sinceAllGaveWay, boolean anyGaveWay, Duration uptime) {}

    /**
     * A way in which a follower is better than the leader.
     *
     * @param lasted for how long all its announcements have shown this
     * @param sinceHandover since the leader last handed over for an advantage of this kind
     */
    record Advantage(Duration lasted, Optional<Duration> sinceHandover) {}

    /** The size of the registers, and the leader's round trip to the nearest quorum. */
    record HandoverCost(long registerBytes, Duration toQuorum) {}
}
