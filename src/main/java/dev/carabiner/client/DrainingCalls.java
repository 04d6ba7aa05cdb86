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
 * The messages to entities whose replies still come over the socket of a member that leaves. Later
 * messages to their keys wait here, or they could overtake them. Pure; owned by the context of the link.
 */
final class DrainingCalls {
    private final Map<String, Key> keys = new HashMap<>();

    private record Key(Set<Long> begun, NavigableMap<Long, Request> waiting) {}

    void add(long id, Request request) {
        keys.computeIfAbsent(request.entityKey(), first -> new Key(new HashSet<>(), new TreeMap<>()))
                .begun()
                .add(id);
    }

    boolean contains(long id, Request request) {
        return keyOf(request).filter(key -> key.begun().contains(id)).isPresent();
    }

    /** Returns whether the call must not go over the current socket, and then keeps it. */
    boolean holdsBack(long id, Request request) {
        Optional<Key> draining = keyOf(request);
        draining.filter(key -> !key.begun().contains(id))
                .ifPresent(key -> key.waiting().put(id, request));
        return draining.isPresent();
    }

    /** Forgets a call that has ended, and passes on those that have waited for it, in order. */
    void remove(long id, Request request, BiConsumer<Long, Request> freed) {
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
