package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseRequest;
import java.time.Duration;

/**
 * The limits of one shard. A refusal names the limit that was reached.
 *
 * @param waitersPerLock how many requests may wait for one lock
 * @param waitersPerShard how many requests may wait in the whole shard; the owner keeps
 *     them in memory
 * @param leasesPerShard how many leases one register may hold
 * @param batch how many commands one commit may carry while the quorum is near
 * @param bulk how many waits or tombstones one message between members may carry; more would block
 *     the event loops of both
 * @param tombstoneBytes how much memory a member spends on tombstones, over all its shards. Beyond
 *     it, the member drops the oldest
 * @param leaseBytes the {@linkplain LeaseRequest#bytes size} of all leases at which a shard is full
 * @param window how many new acquires a member has in flight, beside the share of each shard
 */
public record LockLimits(
        int waitersPerLock,
        int waitersPerShard,
        int leasesPerShard,
        int batch,
        int bulk,
        long tombstoneBytes,
        int leaseBytes,
        int window) {
    /** How long a lease from the queue lasts while its coordinator has not confirmed it. */
    public static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(3);
    /**
     * How long the owner keeps a wait that its coordinator no longer reclaims: three times the
     * interval between reclaims.
     */
    public static final Duration RECLAIM_TIMEOUT = Duration.ofSeconds(6);
    /** The longest time for which a tombstone keeps late retries from reviving a lease. */
    public static final Duration TOMBSTONE_LIFETIME = Duration.ofSeconds(60);
    /**
     * How long a new owner waits for coordinators to reclaim their waits. It stops earlier if all
     * members have done so.
     */
    public static final Duration RECLAIM_PERIOD = Duration.ofMillis(300);

    /**
     * The longest term of a minimum hold. After each term, the owner commits how much of the hold
     * remains. Remaining times and checkpoints count within a term.
     */
    public static final Duration MINIMUM_HOLD_TERM_LIMIT = Duration.ofSeconds(30);

    /** The most by which distance multiplies the {@link #window} and the {@link #batch}. */
    public static final int WINDOW_GROWTH_LIMIT = 4;

    /** The most bytes of leases in a shard. Some commits write the whole shard. */
    public static final int SHARD_BYTES_LIMIT = 16 << 20;

    public static final LockLimits DEFAULT = new LockLimits(100_000, 200_000, 65_536, 1_024, 250);

    /** Sets the limits, with 16 MiB for tombstones, and none on the size of leases. */
    public LockLimits(int waitersPerLock, int waitersPerShard, int leasesPerShard, int batch, int bulk) {
        this(waitersPerLock, waitersPerShard, leasesPerShard, batch, bulk, 16L << 20, Integer.MAX_VALUE, 256);
    }

    /** Returns the limit on the expiries in one step, and on a lock's unconfirmed grants. */
    int chunkSize() {
        return Math.max(1, batch / 4);
    }

    public LockLimits withWaitersPerLock(int waiters) {
        return new LockLimits(
                waiters,
                Math.max(waiters, waitersPerShard),
                leasesPerShard,
                batch,
                bulk,
                tombstoneBytes,
                leaseBytes,
                window);
    }

    public LockLimits withTombstoneBytes(long bytes) {
        return new LockLimits(waitersPerLock, waitersPerShard, leasesPerShard, batch, bulk, bytes, leaseBytes, window);
    }

    public LockLimits withLeaseBytes(int bytes) {
        return new LockLimits(
                waitersPerLock, waitersPerShard, leasesPerShard, batch, bulk, tombstoneBytes, bytes, window);
    }
}
