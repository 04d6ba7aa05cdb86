package dev.carabiner.internal.lock.coordinator;

import java.util.Set;
import java.util.LinkedHashSet;
import java.util.HashMap;
import java.util.Map;
import dev.carabiner.internal.lock.rules.LeaseKey;
import java.util.List;

/** The calls for one shard that wait for room in the window: the urgent ones first, and each kind in order. */
final class UnsentCalls {
    // Owned by the coordination context.
    private final Set<LockRouter.Call> urgent = new LinkedHashSet<>();
    private final Set<LockRouter.Call> ordinary = new LinkedHashSet<>();
    private final Map<LeaseKey, Integer> ordinaryByLease = new HashMap<>();

    void add(LockRouter.Call call) {
        List<LeaseKey> leases = call.errand.leases();
        if (call.errand.urgent() && leases.stream().noneMatch(ordinaryByLease::containsKey)) {
            urgent.add(call);
        } else {
            ordinary.add(call);
            leases.forEach(key -> ordinaryByLease.merge(key, 1, Integer::sum));
        }
    }

    void remove(LockRouter.Call call) {
        if (!urgent.remove(call) && ordinary.remove(call)) {
            for (LeaseKey key : call.errand.leases()) {
                ordinaryByLease.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    boolean isEmpty() {
        return urgent.isEmpty() && ordinary.isEmpty();
    }

    LockRouter.Call first() {
        return (urgent.isEmpty() ? ordinary : urgent).iterator().next();
    }
}
