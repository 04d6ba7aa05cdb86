package dev.carabiner;

/**
 * A {@link PartitionHandler} whose methods may block. They run on threads of the library: up to 16
 * starts and 16 stops at a time.
 */
public interface BlockingPartitionHandler {
    /** Starts the work of a partition, and returns. The work itself needs a thread of its own. */
    void start(int partition, BlockingLease lease) throws Exception;

    /**
     * Stops the work of a partition, and returns when all of it has ended. If the lease is lost,
     * this call may overlap with {@link #start}.
     */
    void stop(int partition) throws Exception;
}
