package dev.carabiner;

import io.vertx.core.Future;

/**
 * Handles work that is divided into work shards, each of which runs on one member at a time. Its
 * methods run on the context on which {@link Keyed#shards} was called. If a method throws or its
 * future fails, it is called again, after a pause that grows from 100 ms to 10 s.
 */
public interface ShardHandler {
    /**
     * Starts the work of a shard. If this fails, it must leave no work running. It is then called
     * again, with the same token.
     *
     * @param token the fencing token of the shard's lease, higher than that of every earlier lease
     *     of this shard. Send it along with everything that the shard writes to other systems.
     */
    Future<Void> started(int shard, long token);

    /**
     * Stops the work of a shard. The future must complete only when all of the work has ended,
     * because the next member then starts it. Called after {@link #started} has succeeded. If the
     * lease is lost while {@link #started} is still in progress, this method is called at once,
     * because little time is left, and again when {@link #started} has ended.
     */
    Future<Void> stopped(int shard);
}
