package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.rules.LockLimits;
import java.time.Duration;

/**
 * Bounds what a member has in flight. All shards draw on one pool, and each also has a share of its
 * own, so that a slow owner holds up only its own shards. A shard without room always has a call in
 * flight, so the end of that call admits the next one.
 */
final class Window {
    /**
     * A reply is slow if it takes this much longer than the round trips of its path. Each slow one
     * shrinks the pool, so that requests queue at this member, where it is fair.
     */
    private static final Duration SLOW_REPLY = Duration.ofMillis(200);
    /** For each such time on the path of its commands, the pool may grow by its initial size. */
    private static final Duration PATH_STEP = Duration.ofMillis(50);

    private final int initialPool;

    // Owned by the coordination context.
    private final int[] byShard;
    private int pool;
    private int total;

    Window(int pool, int shards) {
        this.pool = pool;
        this.initialPool = pool;
        this.byShard = new int[shards];
    }

    boolean hasRoom(int shard) {
        return total < pool || byShard[shard] < Math.max(1, pool / byShard.length);
    }

    /** Changes the pool by one after a reply. It keeps a quarter of its initial size at least. */
    void adapt(long pathNanos, long tookNanos) {
        long growth = Math.min(1 + pathNanos / PATH_STEP.toNanos(), LockLimits.WINDOW_GROWTH_LIMIT);
        if (tookNanos > pathNanos + SLOW_REPLY.toNanos()) {
            pool = Math.max(initialPool / 4, pool - 1);
        } else if (pool < growth * initialPool) {
            pool++;
        }
    }

    /** Takes back what the pool has grown by. A new owner may be nearer, and is busy with its claims. */
    void reset() {
        pool = Math.min(pool, initialPool);
    }

    void enter(int shard, int weight) {
        byShard[shard] += weight;
        total += weight;
    }

    void leave(int shard, int weight) {
        byShard[shard] -= weight;
        total -= weight;
    }
}
