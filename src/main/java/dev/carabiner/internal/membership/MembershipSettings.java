package dev.carabiner.internal.membership;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import java.time.Duration;

/**
 * The settings of a membership.
 *
 * @param hash how keys and members are hashed; the same on all members
 * @param virtualNodes points of a member per unit of weight; the same on all members
 * @param minMembers with fewer active members the ring is empty, and no member owns a key; at least
 *     1
 * @param tick how often the register is read without a hint that it changed. A lost announcement
 *     costs this much
 * @param callTimeout after how long the outcome of a write counts as unknown, and a read is repeated
 * @param joinGrace how long a registered member may be missing from the failure detector's list
 *     before it counts as gone, unless this member saw it alive before. Longer than the failure
 *     detector takes to notify all members of a new one
 * @param nameWait how long a start waits for a living member of the same name to go. A little
 *     longer than the failure detector's detection timeout: a killed member that is restarted at
 *     once still looks alive
 * @param leaveTimeout how long leaving or removal may take
 * @param formatDelay how long all members must have been able to write a newer format before they
 *     do. A member of the release before can come back until then
 * @param spreadsLocks whether this member, as the leader, leaves the shards of the lock table to
 *     the ring
 */
public record MembershipSettings(
        RingHash hash,
        int virtualNodes,
        int minMembers,
        Duration tick,
        Duration callTimeout,
        Duration joinGrace,
        Duration nameWait,
        Duration leaveTimeout,
        Duration formatDelay,
        boolean spreadsLocks) {

    public MembershipSettings {
        if (virtualNodes < 1 || virtualNodes > HashRing.MAX_VIRTUAL_NODES) {
            throw new IllegalArgumentException(
                    "ring.virtualNodes: " + virtualNodes + " (expected: 1 to " + HashRing.MAX_VIRTUAL_NODES + ")");
        }
        if (minMembers < 1) {
            throw new IllegalArgumentException("ring.minMembers: " + minMembers + " (expected: at least 1)");
        }
        requirePositive("tick", tick);
        requirePositive("callTimeout", callTimeout);
        requirePositive("joinGrace", joinGrace);
        requirePositive("nameWait", nameWait);
        requirePositive("leaveTimeout", leaveTimeout);
        requirePositive("formatDelay", formatDelay);
    }

    /**
     * The usual times: a tick of 2 s, 1 s for a call, 1 s of grace, 15 s for a name to become free,
     * 2 s for leaving, and 30 s before a newer format.
     */
    public static MembershipSettings of(RingHash hash, int virtualNodes, int minMembers) {
        return new MembershipSettings(
                hash,
                virtualNodes,
                minMembers,
                Duration.ofSeconds(2),
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                Duration.ofSeconds(15),
                Duration.ofSeconds(2),
                Duration.ofSeconds(30),
                false);
    }

    /** Returns these settings with the three that differ from member to member. */
    public MembershipSettings with(Duration newNameWait, Duration newFormatDelay, boolean newSpreadsLocks) {
        return new MembershipSettings(
                hash,
                virtualNodes,
                minMembers,
                tick,
                callTimeout,
                joinGrace,
                newNameWait,
                leaveTimeout,
                newFormatDelay,
                newSpreadsLocks);
    }

    private static void requirePositive(String field, Duration value) {
        if (value.isZero() || value.isNegative()) {
            throw new IllegalArgumentException(field + ": " + value + " (expected: above zero)");
        }
    }
}
