package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A lease id has at most one live grant, and while that lives every copy of its request is answered
 * with the same grant.
 */
public final class SingleGrantCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        for (List<Stand> stands : history.stands()) {
            for (Stand stand : stands) {
                Set<LeaseKey> seen = new HashSet<>();
                for (HeldLease lease : stand.all()) {
                    if (!seen.add(lease.key())) {
                        return Optional.of(lease.key() + " is held twice in " + stand);
                    }
                }
            }
        }
        return heldWithTwoTokens(history.breaks().cutFrom(history.holds()));
    }

    static Optional<String> heldWithTwoTokens(List<Hold> holds) {
        Map<LeaseKey, List<Hold>> byKey = new HashMap<>();
        for (Hold hold : holds) {
            List<Hold> before = byKey.computeIfAbsent(hold.request.key(), key -> new ArrayList<>());
            for (Hold other : before) {
                if (other.token != hold.token && other.overlaps(hold)) {
                    return Optional.of(other + "\nand at the same time\n" + hold);
                }
            }
            before.add(hold);
        }
        return Optional.empty();
    }
}
