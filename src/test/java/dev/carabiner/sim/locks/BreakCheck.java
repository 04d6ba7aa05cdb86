package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A break ends only leases that hold the lock while an operator's call is in progress. It never
 * breaks a lease that is granted after the last such call has ended, however late the messages of
 * the call arrive.
 */
public final class BreakCheck implements LockCheck {
    /** The longest time that a member may be paused before it takes up a call. */
    private static final long LONGEST_PAUSE_NANOS = 62_000_000_000L;

    @Override
    public Optional<String> violation(LockHistory history) {
        List<Call> breaks = history.calls().stream()
                .filter(call -> call.kind == Call.Kind.BREAK)
                .toList();
        if (breaks.isEmpty()) {
            return Optional.empty();
        }
        for (List<Stand> stands : history.stands()) {
            Map<Long, Long> grantedNanos = new HashMap<>();
            for (int i = 1; i < stands.size(); i++) {
                Stand stand = stands.get(i);
                // A lease that comes back with a survivor's older copy keeps the time of its grant.
                for (HeldLease lease : stand.grantedSince(stands.get(i - 1))) {
                    grantedNanos.putIfAbsent(lease.token().value(), stand.atNanos());
                }
                for (HeldLease lease : stands.get(i - 1).grantedSince(stand)) {
                    long granted = grantedNanos.getOrDefault(lease.token().value(), 0L);
                    if (history.breaks().hasEnded(lease, stand)
                            && breaks.stream().noneMatch(call -> mayMean(call, lease, granted))) {
                        return Optional.of(lease.key() + " token " + lease.token() + ", granted at "
                                + LockHistory.seconds(granted) + ", was broken in " + stand
                                + ", though no operator was at work since its grant");
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean mayMean(Call call, HeldLease lease, long grantedNanos) {
        long end = call.outcome.isPresent() ? call.answeredNanos : call.sentNanos + LONGEST_PAUSE_NANOS;
        return call.key.lock().equals(lease.key().lock()) && grantedNanos <= end;
    }
}
