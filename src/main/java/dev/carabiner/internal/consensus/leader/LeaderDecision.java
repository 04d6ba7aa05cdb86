package dev.carabiner.internal.consensus.leader;

import java.util.Optional;

/**
 * What the leader does, and why.
 *
 * @param successor present only for a handover
 */
record LeaderDecision(Action action, Reason reason, Optional<String> successor) {
    enum Action {
        STAY,
        /** The leader names no successor, and the other voters elect one. */
        STEP_DOWN,
        /** The leader names its successor in a seal. */
        HAND_OVER
    }

    enum Reason {
        /** Nothing speaks against this leader. */
        FIT,
        /** Its disk is slow, and every commit waits for it. */
        SLOW_DISK,
        /** It lacks processor time. */
        STARVED,
        /** Its JIT compilers are busy. A successor would have to compile too, and claim shards. */
        COMPILING,
        /** Each voter was starved when it led. */
        ALL_STARVED,
        /** Its JVM is new, and a starved voter has given way already. */
        WARMING_UP,
        /** The followers that could take over are no quorum without it. */
        NEEDED_FOR_QUORUM,
        /** It has just given way, or the follower's advantage is too new. */
        TOO_SOON,
        /** A follower reaches more members. */
        REACH,
        /** A follower has a higher priority, or is nearer to a quorum. */
        PREFERENCE,
        /** It shuts down. */
        STOPPING,
        /** It shuts down, but the shards of a large lock table have to move first. */
        LARGE_TABLE,
        /** It is no voter of the next generation. */
        NO_SEAT
    }

    static LeaderDecision stay(Reason reason) {
        return new LeaderDecision(Action.STAY, reason, Optional.empty());
    }

    static LeaderDecision stepDown(Reason reason) {
        return new LeaderDecision(Action.STEP_DOWN, reason, Optional.empty());
    }

    static LeaderDecision handOver(String successor, Reason reason) {
        return new LeaderDecision(Action.HAND_OVER, reason, Optional.of(successor));
    }
}
