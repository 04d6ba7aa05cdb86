package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * All waits of a shard: by lock in the order of their tickets, and by the time of their
 * last reclaim.
 */
final class WaitQueue {
    // Owned by the lane of the shard.
    private final Map<LockName, TreeMap<Ticket, Waiter>> byLock = new HashMap<>();
    private final LinkedHashMap<LeaseKey, Waiter> byReclaim = new LinkedHashMap<>();

    /** The waits for permits that allow no other limit. */
    private final Map<LockName, TreeMap<Ticket, Waiter>> withFixedLimit = new HashMap<>();

    private final WaitMemory memory;

    WaitQueue(WaitMemory memory) {
        this.memory = memory;
    }

    WaitMemory memory() {
        return memory;
    }

    /** Drops all waits, and gives their memory back. */
    void clear() {
        byReclaim.values().forEach(memory::removeQueued);
        byReclaim.clear();
        byLock.clear();
        withFixedLimit.clear();
    }

    int size() {
        return byReclaim.size();
    }

    int size(LockName lock) {
        TreeMap<Ticket, Waiter> queue = byLock.get(lock);
        return queue == null ? 0 : queue.size();
    }

    Optional<Waiter> find(LeaseKey key) {
        return Optional.ofNullable(byReclaim.get(key));
    }

    Optional<Waiter> head(LockName lock) {
        TreeMap<Ticket, Waiter> queue = byLock.get(lock);
        return queue == null ? Optional.empty() : Optional.of(queue.firstEntry().getValue());
    }

    Optional<Ticket> lastTicket(LockName lock) {
        return Optional.ofNullable(byLock.get(lock)).map(TreeMap::lastKey);
    }

    /** Inserts a wait by its ticket, not at the end: a wait that has moved here keeps its place. */
    void add(Waiter waiter) {
        LeaseKey key = waiter.request.key();
        Waiter before =
                byLock.computeIfAbsent(key.lock(), lock -> new TreeMap<>()).put(waiter.ticket, waiter);
        if (before != null || byReclaim.put(key, waiter) != null) {
            throw new IllegalStateException("wait queue: " + key + " or its ticket stands there already");
        }
        if (waiter.request.fixesLimit()) {
            withFixedLimit.computeIfAbsent(key.lock(), lock -> new TreeMap<>()).put(waiter.ticket, waiter);
        }
        memory.addQueued(waiter);
    }

    boolean holds(LockName lock, Ticket ticket) {
        TreeMap<Ticket, Waiter> queue = byLock.get(lock);
        return queue != null && queue.containsKey(ticket);
    }

    void remove(Waiter waiter) {
        LeaseKey key = waiter.request.key();
        Waiter removed = byReclaim.remove(key);
        if (removed != null) {
            memory.removeQueued(removed);
        }
        remove(byLock, waiter);
        if (waiter.request.fixesLimit()) {
            remove(withFixedLimit, waiter);
        }
    }

    private static void remove(Map<LockName, ? extends Map<Ticket, Waiter>> queues, Waiter waiter) {
        queues.computeIfPresent(waiter.request.key().lock(), (lock, queue) -> {
            queue.remove(waiter.ticket);
            return queue.isEmpty() ? null : queue;
        });
    }

    Optional<Waiter> firstWithFixedLimit(LockName lock) {
        return Optional.ofNullable(withFixedLimit.get(lock))
                .map(queue -> queue.firstEntry().getValue());
    }

    /** Records which invocation reclaimed the wait last, and when. */
    void reclaimed(Waiter waiter, InvocationId by, long nowNanos) {
        waiter.reclaimed(by, nowNanos);
        LeaseKey key = waiter.request.key();
        byReclaim.remove(key);
        byReclaim.put(key, waiter);
    }

    /** The wait whose last reclaim is the longest ago. */
    Optional<Waiter> leastRecentlyReclaimed() {
        return byReclaim.isEmpty()
                ? Optional.empty()
                : Optional.of(byReclaim.values().iterator().next());
    }

    /** The locks that have waiters: a view, in no order. */
    Set<LockName> lockNames() {
        return Collections.unmodifiableSet(byLock.keySet());
    }

    List<Waiter> first(LockName lock, int count) {
        TreeMap<Ticket, Waiter> queue = byLock.get(lock);
        if (queue == null) {
            return List.of();
        }
        return queue.values().stream().limit(count).toList();
    }

    /** Calls the action for each wait. The action may remove it. */
    void forEach(Consumer<Waiter> action) {
        new ArrayList<>(byReclaim.values()).forEach(action);
    }
}
