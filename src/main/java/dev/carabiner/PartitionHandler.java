package dev.carabiner;

import io.vertx.core.Future;

/**
 * Runs the partitions that fall to one participant. Its methods run on the context on which
 * {@link Locks#partitions} was called. One that throws, returns null or fails is logged, and called
 * again: six times in all, within about 3 s.
 */
public interface PartitionHandler {
    /**
     * Starts the work of a partition. If this fails, nothing of the work may continue. If it keeps
     * failing, the partition is left to the other participants.
     *
     * @param lease renewed and released for you. Send its token along with all that the work writes.
     */
    Future<Void> start(int partition, Lease lease);

    /**
     * Stops the work of a partition. Once the future completes, another participant starts it. If this
     * keeps failing, {@link Lease#lost} completes and the lease is left to expire.
     *
     * <p>If the lease is lost before {@link #start} has ended, this is called at once, and again
     * afterwards. So it must accept a partition that does not run.
     */
    Future<Void> stop(int partition);
}
