package dev.carabiner.internal.lock.coordinator;

/**
 * Bounds what a member has in flight. All shards draw on one pool, and each also has a share of its
 * own, so that a slow owner holds up only its own shards. Whatever finds no room has something in
 * flight before it in its shard, whose end makes room.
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

    /** Changes the size, between a quarter of the first one and that. */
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
