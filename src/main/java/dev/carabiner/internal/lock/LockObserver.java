package dev.carabiner.internal.lock;

import dev.carabiner.internal.lock.rules.LockChange;

/**
 * Receives measurements from the lock service of one member, for example for metrics. No call names
 * a lock, a lease or a holder.
 *
 * <p>The service calls the observer on the coordination context, in the middle of its work. An
 * implementation must return at once and never throw.
 */
public interface LockObserver {
    /** Ignores all calls. */
    LockObserver NONE = new LockObserver() {};

    /** How a wait at the coordinator of this member ended. */
    enum WaitEnd {
        /** The caller was given the lease. */
        GRANTED,
        /** The lease was not granted in time, and an owner has confirmed that nothing is held. */
        TIMEOUT,
        /**
         * The wait ended in any other way: the caller is gone or has cancelled it, or the owner did
         * not reply or refused the wait.
         */
        OTHER
    }

    /** How the register verified the outcome of a batch. */
    enum Confirmation {
        /** By a compare-and-set, because the batch changed something. */
        COMMIT,
        /** By a read, because the batch changed nothing. */
        READ
    }

    /** A caller of this member got a lease without queueing, {@code nanos} after its request. */
    default void granted(long nanos) {}

    /** A queued wait of a caller of this member ended, {@code nanos} after the request. */
    default void waited(WaitEnd end, long nanos) {}

    /** A lease changed in a shard that this member serves, and the register holds the change. */
    default void leaseChanged(LockChange.Cause cause) {}

    /**
     * The register has verified a batch of {@code commands} commands, {@code nanos} after the
     * owner formed it.
     */
    default void confirmed(Confirmation by, int commands, long nanos) {}

    /**
     * A compare-and-set of this member lost to another writer. The member learned it {@code nanos}
     * after the write began.
     */
    default void commitLost(long nanos) {}

    /**
     * This member gave up a shard that it served, because another member owns it or its state in
     * memory cannot be trusted.
     */
    default void shardLost() {}

    /** A write got no response. The shard sends no replies until the outcome is known. */
    default void indeterminateBegan() {}

    /** The outcome of a write that got no response is now known. */
    default void indeterminateEnded() {}

    /** This member has claimed a shard, and now serves it. */
    default void shardClaimed() {}

    /** This member has completed the handover of a shard. */
    default void shardHandedOver() {}

    /** The ring has changed. */
    default void ringChanged(RingShift shift) {}

    /** The timers of the coordination context run {@code nanos} late. */
    default void loopDelay(long nanos) {}
}
