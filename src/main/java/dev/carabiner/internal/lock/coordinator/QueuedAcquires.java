package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LockName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The acquires of one coordinator that owners have queued, by lock, in the order of the replies.
 * The coordinator guesses from it which wait to confirm early; only the owner knows the real queue.
 */
final class QueuedAcquires {
    // Owned by the coordination context.
    private final Map<LockName, Set<PendingAcquire>> byLock = new LinkedHashMap<>();

    void add(PendingAcquire entry) {
        byLock.computeIfAbsent(entry.request.key().lock(), lock -> new LinkedHashSet<>(2))
                .add(entry);
    }

    void remove(PendingAcquire entry) {
        if (entry.ticket.isPresent()) {
            byLock.computeIfPresent(
                    entry.request.key().lock(), (lock, same) -> same.remove(entry) && same.isEmpty() ? null : same);
        }
    }

    Optional<PendingAcquire> first(LockName lock) {
        Set<PendingAcquire> same = byLock.get(lock);
        return same == null ? Optional.empty() : Optional.of(same.iterator().next());
    }

    Stream<PendingAcquire> all() {
        return byLock.values().stream().flatMap(Set::stream);
    }
}
