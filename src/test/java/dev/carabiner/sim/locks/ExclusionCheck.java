package dev.carabiner.sim.locks;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * No two clients believe at the same moment to hold leases that exclude each other, and permits
 * stay within their limit. The holder of a broken lease may believe in it a while longer, because
 * the next grant does not wait for that holder.
 */
public final class ExclusionCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        return among(history.breaks().cutFrom(history.holds()));
    }

    static Optional<String> among(List<Hold> holds) {
        Map<LockName, List<Hold>> byLock = new HashMap<>();
        List<Hold> inOrder = new ArrayList<>(holds);
        inOrder.sort(Comparator.comparingLong(hold -> hold.fromNanos));
        for (Hold hold : inOrder) {
            List<Hold> held = byLock.computeIfAbsent(hold.request.key().lock(), lock -> new ArrayList<>());
            held.removeIf(other -> other.untilNanos() <= hold.fromNanos);
            if (hold.untilNanos() > hold.fromNanos) {
                held.removeIf(other -> other.isSameLease(hold) && other.untilNanos() <= hold.untilNanos());
                Optional<String> violation = beside(hold, held);
                if (violation.isPresent()) {
                    return violation;
                }
                held.add(hold);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> beside(Hold hold, List<Hold> held) {
        Map<LeaseKey, Integer> permits = new HashMap<>();
        permits.put(hold.request.key(), hold.request.permits());
        for (Hold other : held) {
            if (!other.isSameLease(hold)) {
                if (excludes(hold.request, other.request)) {
                    return Optional.of(hold + "\nand at the same time\n" + other);
                }
                permits.put(other.request.key(), other.request.permits());
            }
        }
        int sum = permits.values().stream().mapToInt(Integer::intValue).sum();
        int limit = held.stream().mapToInt(other -> other.request.limit()).reduce(hold.request.limit(), Math::min);
        if (hold.request.mode() == LockMode.PERMIT && sum > limit) {
            return Optional.of(sum + " permits of " + limit + " held with " + hold + "\nbeside " + held);
        }
        return Optional.empty();
    }

    private static boolean excludes(LeaseRequest one, LeaseRequest other) {
        return one.mode() == LockMode.EXCLUSIVE
                || other.mode() == LockMode.EXCLUSIVE
                || one.mode() != other.mode()
                || (one.limit() != other.limit() && !one.otherLimits() && !other.otherLimits());
    }
}
