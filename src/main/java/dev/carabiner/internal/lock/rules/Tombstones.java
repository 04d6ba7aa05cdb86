package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tombstones of one shard, in the order in which the leases and waits ended. */
final class Tombstones {
    private final TombstoneMemory memory;
    // Owned by the lane of the shard.
    private final LinkedHashMap<String, Flat> byKey = new LinkedHashMap<>();

    /** Leases in their minimum hold. They are in the register, so need no limit or transfer. */
    private final Map<LeaseKey, HeldLease> pinned = new HashMap<>();

    /** Cached, because each step reads it, and the oldest tombstone is in no processor cache. */
    private long oldestNanos;

    /**
     * A tombstone in three objects instead of eleven. Each lease leaves one, so copying them is
     * most of what the garbage collector of a busy member does.
     *
     * @param key the lock and the lease id
     * @param token the value of {@link FencingToken#NONE} if there is none
     */
    private record Flat(
            String key,
            String subject,
            LeaseTombstone.End end,
            long token,
            String holder,
            List<InvocationId> invocations,
            long atNanos,
            int bytes) {
        /** No lock name contains a control character. */
        private static final String SEPARATOR = "\n";

        static String keyOf(LeaseKey key) {
            return key.lock().value().concat(SEPARATOR).concat(key.leaseId().value());
        }

        static Flat of(LeaseTombstone ended) {
            return new Flat(
                    keyOf(ended.key()),
                    ended.subject(),
                    ended.end(),
                    ended.token().orElse(FencingToken.NONE).value(),
                    ended.holder(),
                    ended.invocations(),
                    ended.atNanos(),
                    ended.bytes());
        }

        LeaseTombstone toTombstone() {
            int split = key.indexOf(SEPARATOR);
            return new LeaseTombstone(
                    new LeaseKey(new LockName(key.substring(0, split)), new LeaseId(key.substring(split + 1))),
                    subject,
                    end,
                    Optional.of(new FencingToken(token)).filter(some -> !some.equals(FencingToken.NONE)),
                    holder,
                    invocations,
                    atNanos);
        }
    }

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
        return Optional.ofNullable(byKey.get(Flat.keyOf(key))).map(Flat::toTombstone);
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
        Flat flat = Flat.of(ended);
        Flat before = byKey.remove(flat.key()); // Keeps the map in the order of time.
        if (before != null) {
            memory.freed(before.bytes());
        }
        byKey.put(flat.key(), flat);
        if (before != null || byKey.size() == 1) {
            findOldest();
        }
        memory.taken(this, ended);
    }

    /** Drops the tombstones that have reached {@link LockLimits#TOMBSTONE_LIFETIME}. */
    void dropOld(long nowNanos) {
        while (!isEmpty() && nowNanos - oldestNanos >= LockLimits.TOMBSTONE_LIFETIME.toNanos()) {
            dropOldest();
        }
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** When the oldest tombstone was made. Requires that there is a tombstone. */
    long oldestNanos() {
        return oldestNanos;
    }

    /** Requires that there is a tombstone. */
    void dropOldest() {
        Iterator<Flat> oldestFirst = byKey.values().iterator();
        memory.freed(oldestFirst.next().bytes());
        oldestFirst.remove();
        findOldest();
    }

    private void findOldest() {
        if (!isEmpty()) {
            oldestNanos = byKey.values().iterator().next().atNanos();
        }
    }

    /** A copy, oldest first. */
    List<LeaseTombstone> all() {
        return byKey.values().stream().map(Flat::toTombstone).toList();
    }

    /** The tombstones of broken leases, oldest first. */
    List<LeaseTombstone> broken() {
        return byKey.values().stream()
                .filter(flat -> flat.end() == LeaseTombstone.End.BROKEN)
                .map(Flat::toTombstone)
                .toList();
    }

    /** Drops all tombstones, because this ownership of the shard has ended. */
    void clear() {
        byKey.values().forEach(flat -> memory.freed(flat.bytes()));
        byKey.clear();
        memory.left(this);
    }
}
