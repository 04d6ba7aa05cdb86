package dev.carabiner;

import io.vertx.core.Future;

/**
 * Runs the partitions that are assigned to one participant. Its methods run on the context on which
 * {@link Locks#partitions} was called. If a method throws, returns null or fails, the failure is
 * logged and the call is retried: six attempts in all, within about 3 s. A slow start is not retried
 * after 20 s. A call whose future has not completed after 30 s is logged.
 */
public interface PartitionHandler {
    /**
     * Starts the work of a partition. If this fails, it must leave no work running. If all attempts
     * fail, the partition is left to the other participants.
     *
     * @param lease renewed and released for you. Send its fencing token with each write.
     */
    Future<Void> start(int partition, Lease lease);

    /**
     * Stops the work of a partition. Once the future completes, another participant starts it. If
     * all attempts fail, {@link Lease#lost} completes and the lease is left to expire.
     *
     * <p>If the lease is lost before {@link #start} has ended, this method is called at once, and
     * again after {@code start} has ended. So it must accept a partition that is not running.
     */
    Future<Void> stop(int partition);
}
