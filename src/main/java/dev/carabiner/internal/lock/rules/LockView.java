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

    /** The size of a holder or waiter, without the texts whose length varies most. */
    private static final int ENTRY_BYTES = 150;

    public LockView {
        holders = List.copyOf(holders);
        waiters = List.copyOf(waiters);
    }

    /** Returns about how large the view is in a message or a document. Visits every entry. */
    public long bytes() {
        long bytes = 0;
        for (Holder holder : holders) {
            bytes += bytesOf(holder.lease().request());
        }
        for (Waiter waiter : waiters) {
            bytes += bytesOf(waiter.request());
        }
        return bytes;
    }

    /** Counts characters, which is close enough, and cheaper than {@link LeaseRequest#bytes}. */
    private static int bytesOf(LeaseRequest request) {
        return ENTRY_BYTES
                + request.key().lock().value().length()
                + request.holder().length()
                + request.metadata().length();
    }

    /**
     * One lease. The remaining time and the renewals are what the current owner knows; the register
     * does not hold them.
     */
    public record Holder(HeldLease lease, long remainingMillis, long renewals) {}

    /** One wait. */
    public record Waiter(LeaseRequest request, long waitedMillis) {}
}
