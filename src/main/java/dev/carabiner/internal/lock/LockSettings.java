package dev.carabiner.internal.lock;

import dev.carabiner.internal.lock.rules.LockLimits;
import java.time.Duration;

/**
 * The settings of the lock service of a member.
 *
 * @param shards how many registers the lock table is divided into; the same on all members
 * @param replicated whether the cluster has more than one voter
 * @param coldStartGrace the grace period of a newly created register
 * @param defaultTtl the time to live of a lease whose caller names none
 * @param waitersPerMember how many waits one member keeps for its callers
 * @param waitBytes how much heap one member spends on waits
 * @param historyBytes how much heap one member spends on past leases
 */
public record LockSettings(
        int shards,
        boolean replicated,
        Duration coldStartGrace,
        Duration defaultTtl,
        LockLimits limits,
        int waitersPerMember,
        long waitBytes,
        long historyBytes) {
    /** Returns the grace period after {@code --begin-anew}. A lost lease of the default length ends in it. */
    public Duration anewGrace() {
        return defaultTtl.compareTo(coldStartGrace) > 0 ? defaultTtl : coldStartGrace;
    }
}
