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
import java.util.function.BiPredicate;

/**
 * A lease id has at most one live grant, and while that lives every copy of its request is answered
 * with the same grant.
 *
 * <p>A holder may believe in two grants in one case. The first was lost with the registers, a late
 * copy of its acquire was granted anew, and a renewal that named no token has met that second grant.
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
        return heldWithTwoTokens(
                history.breaks().cutFrom(history.holds()),
                (first, second) ->
                        isReplacedAfterALoss(history, first, second) && isMetByARenewalWithoutToken(history, second));
    }

    private static boolean isReplacedAfterALoss(LockHistory history, Hold first, Hold second) {
        LeaseKey key = first.request.key();
        List<Stand> stands = history.stands(key, 0, second.fromNanos);
        int last = stands.size() - 1;
        while (last >= 0 && !stands.get(last).holds(key, first.token)) {
            last--;
        }
        List<Stand> later = stands.subList(last + 1, stands.size());
        return last >= 0
                && later.stream().anyMatch(stand -> stand.holds(key, second.token))
                && later.get(0).life() != stands.get(last).life();
    }

    private static boolean isMetByARenewalWithoutToken(LockHistory history, Hold hold) {
        return history.calls().stream()
                .filter(call -> call.kind == Call.Kind.RENEW && call.meant().isEmpty() && call.heard(Outcome.OK))
                .anyMatch(call -> call.key.equals(hold.request.key())
                        && call.outcome.orElseThrow().token() == hold.token
                        && call.receivedNanos.orElseThrow() <= hold.fromNanos);
    }

    /** @param excused takes the earlier hold, and then the later one */
    static Optional<String> heldWithTwoTokens(List<Hold> holds, BiPredicate<Hold, Hold> excused) {
        Map<LeaseKey, List<Hold>> byKey = new HashMap<>();
        for (Hold hold : holds) {
            List<Hold> before = byKey.computeIfAbsent(hold.request.key(), key -> new ArrayList<>());
            for (Hold other : before) {
                if (other.token != hold.token && other.overlaps(hold) && !excused.test(other, hold)) {
                    return Optional.of(other + "\nand at the same time\n" + hold);
                }
            }
            before.add(hold);
        }
        return Optional.empty();
    }
}
