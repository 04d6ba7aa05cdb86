package dev.carabiner.internal.entities;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Bounds the instances of one host. An instance needs a room from its load to its close. There are
 * {@code maxInstances} rooms, which are given out in order; idle instances are closed to free them.
 *
 * <p>If all instances waited for entities that have no room, none would ever become idle. So each
 * step that waits for an entity may lend one more room, to an instance that a step has called. Each
 * depth has its own share of the loans, so there is room for the calls that they make in turn. A host
 * thus has at most {@code 2 * maxInstances + 32} instances. Owned by the host's context.
 */
final class InstanceLimit {
    /** The index of the loans that belong to no depth. They serve a queue that has stalled. */
    private static final int RESERVE = 0;

    private static final int RESERVE_SIZE = 16;

    private final int limit;

    /** The one that has been idle for longest comes first. */
    private final Set<EntityInstance> idle = new LinkedHashSet<>();

    /** Those that wait for a room, each with the depth of its deepest message. */
    private final Map<EntityInstance, Integer> queue = new LinkedHashMap<>();

    /** The queued instances that a step has called, by depth. */
    private final NavigableMap<Integer, Set<EntityInstance>> called = new TreeMap<>();

    /** The idle instances that are closing to free rooms for the queue. */
    private final Set<EntityInstance> evicted = new HashSet<>();

    /** The instances in lent rooms, each with the share that its loan is from. */
    private final Map<EntityInstance, Integer> loans = new HashMap<>();

    private final int[] loansByShare = new int[Step.DEPTH_LIMIT + 1];
    private int own;
    private int waitingSteps;
    private boolean gaveSinceSweep;

    /**
     * How many rooms of the reserve are lent without waiting for a sweep, because the queue has stood
     * still. At most half, so that the other half is left for the next standstill.
     */
    private int openReserve;

    /** What an instance occupies. */
    enum Room {
        NONE,
        OWN,
        /** The instance is closed as soon as it is idle. */
        LENT
    }

    InstanceLimit(int limit) {
        this.limit = limit;
    }

    int occupied() {
        return own + loans.size();
    }

    void busy(EntityInstance instance) {
        idle.remove(instance);
    }

    void idle(EntityInstance instance) {
        idle.add(instance);
        makeRoom();
    }

    /** Queues an instance, or updates its depth. */
    void ask(EntityInstance instance, int depth) {
        Integer before = queue.put(instance, depth);
        if (before == null || before != depth) {
            forgetCall(instance, before == null ? 0 : before);
            if (depth > 0) {
                called.computeIfAbsent(depth, first -> new LinkedHashSet<>()).add(instance);
            }
        }
        makeRoom();
    }

    /** Takes back what an instance has occupied, or its place in the queue. */
    void left(EntityInstance instance, Room room) {
        own -= room == Room.OWN ? 1 : 0;
        Integer share = loans.remove(instance);
        if (share != null) {
            loansByShare[share]--;
        }
        dequeue(instance);
        evicted.remove(instance);
        makeRoom();
    }

    void stepWaits() {
        waitingSteps++;
        makeRoom();
    }

    void stepWaitsNoLonger() {
        waitingSteps--;
    }

    /** Returns up to {@code most} instances that have been idle for so long. */
    List<EntityInstance> idleFor(long nanos, long nowNanos, int most) {
        return idle.stream()
                .takeWhile(instance -> nowNanos - instance.idleSinceNanos >= nanos)
                .limit(most)
                .toList();
    }

    /**
     * Lends a reserve room to a called instance if the queue has stalled since the last sweep. It
     * stalls if a close hangs, or an instance in a lent room stays busy. It also stalls if a deep
     * call waits behind a shallow step whose own call gets no loan.
     */
    void sweep() {
        evicted.clear();
        makeRoom();
        if (!gaveSinceSweep && waitingSteps > 0 && !called.isEmpty() && loansByShare[RESERVE] < RESERVE_SIZE) {
            lend(called.lastKey(), RESERVE);
            openReserve = Math.min(loansByShare[RESERVE], RESERVE_SIZE / 2);
        } else if (queue.isEmpty()) {
            openReserve = 0;
        }
        gaveSinceSweep = false;
    }

    private void makeRoom() {
        while (!queue.isEmpty() && own < limit) {
            own++;
            give(queue.keySet().iterator().next(), Room.OWN);
        }
        while (evicted.size() < queue.size() && !idle.isEmpty()) {
            EntityInstance oldest = idle.iterator().next();
            evicted.add(oldest);
            oldest.evict();
        }
        for (Integer depth = called.floorKey(Step.DEPTH_LIMIT); depth != null; depth = called.lowerKey(depth)) {
            while (called.containsKey(depth) && mayLend(depth)) {
                lend(depth, depth);
            }
        }
        while (loansByShare[RESERVE] < openReserve && !called.isEmpty() && loans.size() < waitingSteps) {
            lend(called.lastKey(), RESERVE);
        }
    }

    /** Calls of depth 1 get half of {@code maxInstances}, those of depth 2 a quarter, and so on. */
    private boolean mayLend(int depth) {
        return evicted.size() < queue.size() && loans.size() < waitingSteps && loansByShare[depth] <= limit >> depth;
    }

    private void lend(int depth, int share) {
        EntityInstance first =
                Objects.requireNonNull(called.get(depth)).iterator().next();
        loans.put(first, share);
        loansByShare[share]++;
        give(first, Room.LENT);
    }

    private void give(EntityInstance instance, Room room) {
        dequeue(instance);
        gaveSinceSweep = true;
        instance.gotRoom(room);
    }

    private void dequeue(EntityInstance instance) {
        Integer depth = queue.remove(instance);
        if (depth != null) {
            forgetCall(instance, depth);
        }
    }

    private void forgetCall(EntityInstance instance, int depth) {
        called.computeIfPresent(depth, (same, all) -> all.remove(instance) && all.isEmpty() ? null : all);
    }
}
