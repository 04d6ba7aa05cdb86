package dev.carabiner.internal.lock.coordinator;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Lets the requests of several connections take turns, so that a flood holds up no other connection. */
final class RoundRobin<T> {
    // Owned by the coordination context. The first queue is served next, and none is empty.
    private final Map<Object, Set<T>> queues = new LinkedHashMap<>();

    void add(Object connection, T request) {
        queues.computeIfAbsent(connection, first -> new LinkedHashSet<>()).add(request);
    }

    void remove(Object connection, T request) {
        queues.computeIfPresent(connection, (same, queue) -> queue.remove(request) && queue.isEmpty() ? null : queue);
    }

    boolean isEmpty() {
        return queues.isEmpty();
    }

    /** Returns the next request without removing it, and moves its connection to the end of the round. */
    T nextTurn() {
        Object connection = queues.keySet().iterator().next();
        Set<T> queue = queues.values().iterator().next();
        queues.remove(connection);
        queues.put(connection, queue);
        return queue.iterator().next();
    }
}
