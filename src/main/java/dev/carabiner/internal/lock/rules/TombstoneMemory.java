package dev.carabiner.internal.lock.rules;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Bounds the memory that all shards of one member spend on tombstones, in bytes. No work is refused
 * for it: the oldest tombstones go first, whichever shard they belong to. This weakens one
 * guarantee: if a copy of a request arrives after its tombstone was dropped, the owner refuses it
 * only if the attempt is below its coordinator's watermark.
 */
public final class TombstoneMemory {
    private final long limitBytes;
    // Owned by the coordination context.
    private final Set<Tombstones> shards = new LinkedHashSet<>();
    private long bytes;

    public TombstoneMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void taken(Tombstones by, int size, long nowNanos) {
        shards.add(by);
        bytes += size;
        while (bytes > limitBytes) {
            oldest(nowNanos).dropOldest();
        }
    }

    void freed(int size) {
        bytes -= size;
    }

    void left(Tombstones shard) {
        shards.remove(shard);
    }

    /** The shard with the oldest tombstone. There is one as long as any byte is taken. */
    private Tombstones oldest(long nowNanos) {
        // Compare by age: the origin of a monotonic clock is arbitrary, and it may wrap.
        Tombstones oldest = null;
        for (Tombstones shard : shards) {
            if (!shard.isEmpty()
                    && (oldest == null || nowNanos - shard.oldestNanos() > nowNanos - oldest.oldestNanos())) {
                oldest = shard;
            }
        }
        if (oldest == null) {
            throw new IllegalStateException("tombstones: " + bytes + " bytes in no shard");
        }
        return oldest;
    }
}
