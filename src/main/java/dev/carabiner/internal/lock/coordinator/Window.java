package dev.carabiner.internal.lock.coordinator;

/**
 * Bounds what a member has in flight. All shards draw on one pool, and each also has a share of its
 * own, so that a slow owner holds up only its own shards. A shard without room always has a call in
 * flight, so the end of that call admits the next one.
 */
final class Window {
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

    int inFlight() {
        return total;
    }

    int pool() {
        return pool;
    }

    /** Sets the size of the pool, to a quarter of its initial size at least. */
    void resize(int size) {
        pool = Math.max(initialPool / 4, size);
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
