package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tombstones of one shard, in the order in which the leases and waits ended. */
final class Tombstones {
    private final TombstoneMemory memory;
    // Owned by the lane of the shard.
    private final TombstoneLog log = new TombstoneLog();

    /** Leases in their minimum hold. They are in the register, so need no limit or transfer. */
    private final Map<LeaseKey, HeldLease> pinned = new HashMap<>();

    /** Cached, because each step reads it, and the oldest tombstone is in no processor cache. */
    private long oldestNanos;

    Tombstones(TombstoneMemory memory) {
        this.memory = memory;
    }

    /** Makes {@link #find} report a lease as released for the whole of its minimum hold. */
    void pin(HeldLease lease) {
        pinned.put(lease.key(), lease);
    }

    void unpin(LeaseKey key) {
        pinned.remove(key);
    }

    Optional<LeaseTombstone> find(LeaseKey key) {
        HeldLease inMinimumHold = pinned.get(key);
        if (inMinimumHold != null) {
            return Optional.of(LeaseTombstone.of(inMinimumHold, LeaseTombstone.End.RELEASED, 0)); // It does not age.
        }
        return log.find(key);
    }

    /**
     * How the lease or wait under that id has ended. A withdrawal does not count: the client may
     * retry with the same id.
     */
    Optional<LeaseTombstone> findEnd(LeaseKey key) {
        return find(key).filter(ended -> ended.invocations().isEmpty());
    }

    /**
     * Adds a tombstone, in place of an earlier one for the same lease id. If the memory is full,
     * the oldest are dropped.
     */
    void add(LeaseTombstone ended) {
        int bytes = ended.bytes();
        memory.freed(log.add(ended, bytes));
        findOldest();
        memory.taken(this, bytes, ended.atNanos());
    }

    /** Drops the tombstones that have reached {@link LockLimits#TOMBSTONE_LIFETIME}. */
    void dropOld(long nowNanos) {
        while (!isEmpty() && nowNanos - oldestNanos >= LockLimits.TOMBSTONE_LIFETIME.toNanos()) {
            dropOldest();
        }
    }

    boolean isEmpty() {
        return log.isEmpty();
    }

    /** When the oldest tombstone was made. Requires that there is a tombstone. */
    long oldestNanos() {
        return oldestNanos;
    }

    /** Requires that there is a tombstone. */
    void dropOldest() {
        memory.freed(log.removeOldest());
        findOldest();
    }

    private void findOldest() {
        if (!isEmpty()) {
            oldestNanos = log.oldestNanos();
        }
    }

    /** A copy, oldest first. */
    List<LeaseTombstone> all() {
        return log.select(end -> true);
    }

    /** The tombstones of broken leases, oldest first. */
    List<LeaseTombstone> broken() {
        return log.select(end -> end == LeaseTombstone.End.BROKEN);
    }

    /** Drops all tombstones, because this ownership of the shard has ended. */
    void clear() {
        while (!isEmpty()) {
            dropOldest();
        }
        memory.left(this);
    }
}
