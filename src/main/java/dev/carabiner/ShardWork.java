package dev.carabiner;

import io.vertx.core.Future;
import java.util.Set;

/**
 * One member's part in work that is spread over members. Ends when the verticle that began it is
 * undeployed, or when {@link #close} is called.
 */
public interface ShardWork {
    /** The numbers of the shards that run on this member now. */
    Set<Integer> running();

    /**
     * Stops taking part: stops the shards that run here and releases their leases. The shards that
     * the ring assigns to this member then run nowhere, unless another caller on this member takes
     * part. Further calls have no effect.
     *
     * @return completes when all shards here have stopped. The handler may wait for it, as for
     *     {@link Partitions#close}
     */
    Future<Void> close();
}
