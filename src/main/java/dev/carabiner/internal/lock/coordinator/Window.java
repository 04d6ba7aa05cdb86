package dev.carabiner.internal.lock.coordinator;

/**
 * Bounds what a member has in flight. All shards draw on one pool, and each also has a share of its
 * own, so that a slow owner holds up only its own shards. A shard without room always has a call in
 * flight, so the end of that call admits the next one.
 */
final class Window {
    private final int most;

    // Owned by the coordination context.
    private final int[] byShard;
    private int pool;
    private int all;

    Window(int pool, int shards) {
        this.pool = pool;
        this.most = pool;
        this.byShard = new int[shards];
    }

    boolean hasRoom(int shard) {
        return all < pool || byShard[shard] < Math.max(1, pool / byShard.length);
    }

    /** Changes the size of the pool, between a quarter of its initial size and all of it. */
    void resizeBy(int places) {
        pool = Math.max(most / 4, Math.min(most, pool + places));
    }

    void enter(int shard, int places) {
        byShard[shard] += places;
        all += places;
    }

    void leave(int shard, int places) {
        byShard[shard] -= places;
        all -= places;
    }
}
