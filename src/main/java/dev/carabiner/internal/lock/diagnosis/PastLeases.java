package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores past leases within a byte limit. It evicts from the lock with the most leases, so a busy
 * lock evicts only its own. In a flood of lock names that are used once, these names evict each
 * other. It has no clock, thread or I/O.
 */
final class PastLeases {
    /** The heap size of a lock's entry, without its name and its leases. */
    private static final int LOCK_BYTES = 260;
    /** The number of leases of a lock that survive a flood of names that are used once. */
    private static final int FLOOR = 32;

    private final long limitBytes;
    private final Map<LockName, LockEntry> byLock = new HashMap<>();
    /** The locks by their number of leases, and then by how long they have had that number. */
    private final NavigableMap<Integer, Set<LockEntry>> bySize = new TreeMap<>();

    private long bytes;
    private int largest;
    /** The latest end of a lease among the locks that were evicted entirely. */
    private long forgottenMillis;

    private static final class LockEntry {
        final LockName name;
        /** Newest first. */
        Deque<PastLease> leases = new ArrayDeque<>(1);

        long droppedMillis;
        int peak;

        LockEntry(LockName name, long droppedMillis) {
            this.name = name;
            this.droppedMillis = droppedMillis;
        }

        int bytes() {
            return LOCK_BYTES + 2 * name.value().length();
        }
    }

    PastLeases(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(LockName name, PastLease lease) {
        LockEntry lock = byLock.get(name);
        if (lock == null) {
            lock = new LockEntry(name, forgottenMillis);
            byLock.put(name, lock);
            bytes += lock.bytes();
        }
        int before = lock.leases.size();
        lock.leases.addFirst(lease);
        bytes += lease.bytes();
        boolean evictsOwn =
                bytes > limitBytes && before + 1 >= largest && (before >= FLOOR || (before > 0 && !isFlooded()));
        if (before >= HistoryArgs.MAX_COUNT || evictsOwn) {
            dropOldest(lock); // The usual case for a busy lock. Its size and its place in bySize stay.
        } else {
            resized(lock, before);
        }
        while (bytes > limitBytes) {
            LockEntry victim = (isFlooded() ? usedOnce() : bySize.lastEntry().getValue())
                    .iterator()
                    .next();
            dropOldest(victim);
            resized(victim, victim.leases.size() + 1);
        }
    }

    Stream<PastLease> newestFirst(LockName name) {
        return Stream.ofNullable(byLock.get(name)).flatMap(lock -> lock.leases.stream());
    }

    /** Returns the time up to which leases of this lock may have been dropped; 0 if none was. */
    long droppedMillis(LockName name) {
        LockEntry lock = byLock.get(name);
        return lock == null ? forgottenMillis : lock.droppedMillis;
    }

    long bytes() {
        return bytes;
    }

    private Set<LockEntry> usedOnce() {
        return bySize.getOrDefault(1, Set.of());
    }

    private boolean isFlooded() {
        return largest <= FLOOR && usedOnce().size() > limitBytes / 8 / LOCK_BYTES;
    }

    private void dropOldest(LockEntry lock) {
        PastLease dropped = lock.leases.removeLast();
        bytes -= dropped.bytes();
        lock.droppedMillis = Math.max(lock.droppedMillis, dropped.endedMillis());
    }

    private void resized(LockEntry lock, int before) {
        int size = lock.leases.size();
        bySize.computeIfPresent(before, (same, locks) -> locks.remove(lock) && locks.isEmpty() ? null : locks);
        if (size == 0) {
            byLock.remove(lock.name);
            bytes -= lock.bytes();
            forgottenMillis = Math.max(forgottenMillis, lock.droppedMillis);
        } else {
            bySize.computeIfAbsent(size, first -> new LinkedHashSet<>()).add(lock);
        }
        largest = bySize.isEmpty() ? 0 : bySize.lastKey();
        lock.peak = Math.max(lock.peak, size);
        if (size < lock.peak / 2) { // A deque never shrinks by itself.
            lock.leases = new ArrayDeque<>(lock.leases);
            lock.peak = size;
        }
    }
}
