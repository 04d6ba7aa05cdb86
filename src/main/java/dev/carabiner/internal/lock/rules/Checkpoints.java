package dev.carabiner.internal.lock.rules;

/**
 * Says when the owner writes into the register how much is left of a lease, as etcd's lease
 * checkpoints do. An owner that follows a crash goes on from there, so a lease that nobody renews ends.
 *
 * <p>A checkpoint is never less than what is left: {@link Batch#arm} replaces it in the commit that
 * extends the lease.
 */
public final class Checkpoints {
    /** The first format whose shards have checkpoints. */
    public static final int FORMAT = 5;

    /** What a checkpoint may take until it is committed. */
    private static final long COMMIT_NANOS = 100_000_000;

    /** When a new owner writes those of all leases that nobody has renewed, or repeated crashes could keep them. */
    static final long AFTER_CLAIM_NANOS = 10_000_000_000L - COMMIT_NANOS;

    /** Checkpoints that are due within this part of their interval share a commit. */
    private static final int SHARED_PART = 16;

    private Checkpoints() {}

    /** Returns when the next checkpoint of a lease is due; its deadline if it needs none before. */
    static long dueNanos(HeldLease lease, long deadlineNanos) {
        long interval = intervalMillis(lease);
        if (lease.claimedMillis() <= interval) {
            return deadlineNanos;
        }
        long due = deadlineNanos - (lease.claimedMillis() - interval) * 1_000_000 - COMMIT_NANOS;
        return due - Math.floorMod(due, interval * 1_000_000 / SHARED_PART);
    }

    /** What a crash may add to a lease. A holder renews sooner, up to a time to live of a minute. */
    private static long intervalMillis(HeldLease lease) {
        return Math.min(
                30_000,
                lease.isKept() ? Math.max(1_000, lease.keptMillis() / 20) : Math.max(10_000, lease.ttlMillis() / 2));
    }

    /** Writes the checkpoint of a lease that is due, and has not run out. */
    static void write(Batch batch, LeaseTimer timer) {
        long leftMillis = (timer.deadlineNanos - batch.now.nanos() + 999_999) / 1_000_000;
        // A grant that is not confirmed lapses in a moment.
        if (!batch.soft.writesCheckpoints || timer.unconfirmed) {
            batch.soft.lookAt(timer, timer.deadlineNanos);
            return;
        }
        if (leftMillis < timer.lease.claimedMillis()) {
            batch.replace(timer.lease.withLeftMillis(leftMillis));
        }
        batch.soft.lookAt(timer, dueNanos(timer.lease, timer.deadlineNanos));
    }
}
