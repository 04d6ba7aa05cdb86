package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.values.LockName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores past leases within a byte limit. It evicts from the lock with the most leases, so a busy
 * lock evicts only its own. In a flood of lock names that are used once, these names evict each
 * other. The oldest go first, in whatever order the leases were added. It has no clock, thread or
 * I/O.
 */
final class PastLeases {
    /** The heap size of a lock's entry, without its name and its leases. */
    private static final int LOCK_BYTES = 260;
    /** The number of leases of a lock that survive a flood of names that are used once. */
    private static final int FLOOR = 32;

    private static final Comparator<LockEntry> OLDEST_FIRST =
            Comparator.comparingLong((LockEntry lock) -> lock.placeMillis).thenComparing(lock -> lock.name.value());

    private final long limitBytes;
    private final Map<LockName, LockEntry> byLock = new HashMap<>();
    /** The locks by their number of leases, and then the oldest first. */
    private final NavigableMap<Integer, Set<LockEntry>> bySize = new TreeMap<>();

    private long bytes;
    private int largest;
    /** The latest end of a lease among the locks that were evicted entirely. */
    private long forgottenMillis;

    /** @param droppedMillis the time up to which leases of the lock may have been dropped */
    record Entry(LockName lock, PastLease lease, long droppedMillis) {}

    private static final class LockEntry {
        final LockName name;
        /** In the order of {@link PastLease#BY_END}. */
        final PastLeaseList leases = new PastLeaseList();
        /** The end of its oldest lease when it took its place in {@code bySize}. */
        long placeMillis;

        long droppedMillis;

        LockEntry(LockName name, long droppedMillis) {
            this.name = name;
            this.droppedMillis = droppedMillis;
        }

        /** As {@link Collections#binarySearch}. A new lease nearly always belongs at the end. */
        int search(PastLease lease) {
            return leases.isEmpty() || PastLease.BY_END.compare(leases.get(leases.size() - 1), lease) < 0
                    ? -leases.size() - 1
                    : Collections.binarySearch(leases, lease, PastLease.BY_END);
        }

        Stream<PastLease> newestFirst() {
            return IntStream.rangeClosed(1, leases.size()).mapToObj(back -> leases.get(leases.size() - back));
        }

        int bytes() {
            return LOCK_BYTES + 2 * name.value().length();
        }
    }

    PastLeases(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Adds a lease. If it is here already, adds only a note that it lacks. */
    void add(LockName name, PastLease lease) {
        LockEntry lock = byLock.get(name);
        if (lock == null) {
            lock = new LockEntry(name, forgottenMillis);
            byLock.put(name, lock);
            bytes += lock.bytes();
        }
        int before = lock.leases.size();
        int found = lock.search(lease);
        if (found >= 0) {
            if (lease.note().isPresent() && lock.leases.get(found).note().isEmpty()) {
                bytes += lease.bytes() - lock.leases.set(found, lease).bytes();
                makeRoom();
            }
            return;
        }
        lock.leases.add(-found - 1, lease);
        bytes += lease.bytes();
        boolean evictsOwn =
                bytes > limitBytes && before + 1 >= largest && (before >= FLOOR || (before > 0 && !isFlooded()));
        if (before >= HistoryArgs.MAX_COUNT || evictsOwn) {
            dropOldest(lock); // The usual case for a busy lock. Its size and its place in bySize stay.
        } else {
            resized(lock, before);
        }
        makeRoom();
    }

    /** Adds a lease of another store, with what that store knows about dropped ones. */
    void inherit(Entry entry) {
        add(entry.lock(), entry.lease());
        LockEntry lock = byLock.get(entry.lock());
        if (lock != null) { // Otherwise forgottenMillis covers the lease, and so all older ones.
            lock.droppedMillis = Math.max(lock.droppedMillis, entry.droppedMillis());
        }
    }

    /** Returns all leases lazily, the newest of each lock first. Nothing may be added meanwhile. */
    Stream<Entry> entries() {
        return byLock.values().stream()
                .flatMap(lock -> lock.newestFirst().map(lease -> new Entry(lock.name, lease, lock.droppedMillis)));
    }

    Stream<PastLease> newestFirst(LockName name) {
        return Stream.ofNullable(byLock.get(name)).flatMap(LockEntry::newestFirst);
    }

    /** Returns the time up to which leases of this lock may have been dropped; 0 if none was. */
    long droppedMillis(LockName name) {
        LockEntry lock = byLock.get(name);
        return lock == null ? forgottenMillis : lock.droppedMillis;
    }

    long forgottenMillis() {
        return forgottenMillis;
    }

    long bytes() {
        return bytes;
    }

    private void makeRoom() {
        while (bytes > limitBytes) {
            LockEntry victim = (isFlooded() ? usedOnce() : bySize.lastEntry().getValue())
                    .iterator()
                    .next();
            dropOldest(victim);
            resized(victim, victim.leases.size() + 1);
        }
    }

    private Set<LockEntry> usedOnce() {
        return bySize.getOrDefault(1, Set.of());
    }

    private boolean isFlooded() {
        return largest <= FLOOR && usedOnce().size() > limitBytes / 8 / LOCK_BYTES;
    }

    private void dropOldest(LockEntry lock) {
        PastLease dropped = lock.leases.removeOldest();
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
            lock.placeMillis = lock.leases.get(0).endedMillis();
            bySize.computeIfAbsent(size, first -> new TreeSet<>(OLDEST_FIRST)).add(lock);
        }
        largest = bySize.isEmpty() ? 0 : bySize.lastKey();
    }
}
