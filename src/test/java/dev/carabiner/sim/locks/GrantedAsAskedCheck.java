package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A client that is told of a grant holds the lock as requested: in that mode, with that
 * many permits.
 */
public final class GrantedAsAskedCheck implements LockCheck {
    private record Grant(LeaseKey key, long token) {}

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<Grant, Set<LeaseRequest>> held = new HashMap<>();
        for (List<Stand> stands : history.stands()) {
            for (Stand stand : stands) {
                for (HeldLease lease : stand.all()) {
                    held.computeIfAbsent(new Grant(lease.key(), lease.token().value()), first -> new HashSet<>())
                            .add(lease.request());
                }
            }
        }
        for (Call call : history.calls()) {
            if (call.kind == Call.Kind.ACQUIRE
                    && call.outcome.filter(end -> end.code().equals(Outcome.OK)).isPresent()) {
                Set<LeaseRequest> stands =
                        held.get(new Grant(call.key, call.outcome.get().token()));
                // A lease that was granted and ended within one batch never stood in a register.
                if (stands != null
                        && call.request
                                .filter(asked -> stands.contains(asked) || isDowngraded(history, call, stands))
                                .isEmpty()) {
                    return Optional.of(call + " asked for " + call.request + " and was told of token "
                            + call.outcome.get().token() + ", which is " + stands);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the client's own downgrade had made the lease shared, in the very batch of its grant. */
    private static boolean isDowngraded(LockHistory history, Call acquire, Set<LeaseRequest> stands) {
        return stands.contains(Hold.shared(acquire.request.orElseThrow()))
                && history.calls().stream()
                        .anyMatch(call -> call.kind == Call.Kind.DOWNGRADE
                                && call.key.equals(acquire.key)
                                && call.token == 0
                                && call.sentNanos < acquire.answeredNanos);
    }
}
