package dev.carabiner.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The at-most-once calls whose responses still come over an earlier socket. Later messages to the
 * same entities wait here, or they could overtake them. Changes of counters have no order. Pure;
 * owned by the context of the link.
 */
final class DrainingCalls {
    private final Map<String, Key> keys = new HashMap<>();
    private final Set<Long> counterChanges = new HashSet<>();

    private record Key(Set<Long> begun, NavigableMap<Long, Request> waiting) {}

    void add(long id, Request request) {
        if (request.changesCounter()) {
            counterChanges.add(id);
            return;
        }
        keys.computeIfAbsent(request.entityKey(), first -> new Key(new HashSet<>(), new TreeMap<>()))
                .begun()
                .add(id);
    }

    boolean contains(long id, Request request) {
        return counterChanges.contains(id)
                || keyOf(request).filter(key -> key.begun().contains(id)).isPresent();
    }

    /** Returns whether the call must not go over the current socket, and then keeps it. */
    boolean holdsBack(long id, Request request) {
        Optional<Key> draining = keyOf(request);
        draining.filter(key -> !key.begun().contains(id))
                .ifPresent(key -> key.waiting().put(id, request));
        return draining.isPresent() || counterChanges.contains(id);
    }

    /** Forgets a call that has ended, and passes on those that have waited for it, in order. */
    void remove(long id, Request request, BiConsumer<Long, Request> freed) {
        counterChanges.remove(id);
        keyOf(request).ifPresent(key -> {
            key.waiting().remove(id);
            key.begun().remove(id);
            if (key.begun().isEmpty()) {
                keys.remove(request.entityKey());
                key.waiting().forEach(freed);
            }
        });
    }

    private Optional<Key> keyOf(Request request) {
        return keys.isEmpty() || !request.isForEntity()
                ? Optional.empty()
                : Optional.ofNullable(keys.get(request.entityKey()));
    }
}
