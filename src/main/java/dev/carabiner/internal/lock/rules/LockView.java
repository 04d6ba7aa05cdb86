package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;

/**
 * The state of one lock, for display and for the reply to a refused try.
 *
 * @param mode empty if the lock is free and has no waiters
 * @param newestToken the newest token of the live leases; for a free lock the newest of the shard,
 *     which is an upper bound
 * @param waiters the first {@link #MAX_WAITERS} of the queue
 * @param waiting the length of the whole queue
 */
public record LockView(
        LockName lock,
        Optional<LockMode> mode,
        int limit,
        FencingToken newestToken,
        List<Holder> holders,
        List<Waiter> waiters,
        int waiting) {
    /** How many waiters are shown at most. */
    public static final int MAX_WAITERS = 100;
    /** How many holders the reply to a refused try shows at most. */
    static final int MAX_REFUSING_HOLDERS = 100;

    public LockView {
        holders = List.copyOf(holders);
        waiters = List.copyOf(waiters);
    }

    /**
     * One lease. The remaining time and the renewals are what the current owner knows; the register
     * does not hold them.
     */
    public record Holder(HeldLease lease, long remainingMillis, long renewals) {}

    /** One wait. */
    public record Waiter(LeaseRequest request, long waitedMillis) {}
}
