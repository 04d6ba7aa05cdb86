package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.values.LeaseKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * No lease expires before its time to live has passed since the sending of the last answered
 * request for it. A lease that no client has taken up does not expire before the time has passed
 * that its coordinator has to confirm it.
 */
public final class ExpiryCheck implements LockCheck {
    private static final long ROUNDING_NANOS = 2_000_000;

    private record Grant(LeaseKey key, long token) {}

    /** The time from which a lease counts, and its duration. */
    private record Term(long fromNanos, long nanos) {
        long end() {
            return fromNanos + nanos;
        }
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<LeaseKey, List<Asked>> commands = history.commandsByKey();
        for (List<Stand> stands : history.stands()) {
            Map<Grant, Long> grantedNanos = new HashMap<>();
            for (int i = 1; i < stands.size(); i++) {
                Stand before = stands.get(i - 1);
                Stand stand = stands.get(i);
                stand.grantedSince(before).forEach(lease -> grantedNanos.put(grant(lease), stand.atNanos()));
                if (stand.life() != before.life()) {
                    continue;
                }
                for (HeldLease lease : stand.endedSince(before)) {
                    GrantAnswers answers = history.answers().before(restoredNanos(stands, lease, stand), lease);
                    if (!history.breaks().hasEnded(lease, stand)
                            && !isUndone(answers, commands.getOrDefault(lease.key(), List.of()), lease, stand)) {
                        long unconfirmed =
                                Math.min(lease.ttlMillis(), LockLimits.CONFIRMATION_TIMEOUT.toMillis()) * 1_000_000;
                        Term term = lastTerm(answers)
                                .orElse(new Term(grantedNanos.getOrDefault(grant(lease), 0L), unconfirmed));
                        long earliest = term.end() - (long) (term.nanos() * history.drift()) - ROUNDING_NANOS;
                        if (stand.formedNanos() < earliest) {
                            return Optional.of(lease.key() + " token " + lease.token() + " is gone in " + stand
                                    + ", formed at " + LockHistory.seconds(stand.formedNanos())
                                    + ", though it counts from "
                                    + LockHistory.seconds(term.fromNanos()) + " for "
                                    + LockHistory.seconds(term.nanos()));
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Grant grant(HeldLease lease) {
        return new Grant(lease.key(), lease.token().value());
    }

    /** When lost commits brought the grant back, if ever. Later answers say nothing about this end. */
    private static long restoredNanos(List<Stand> stands, HeldLease lease, Stand end) {
        return stands.stream()
                .filter(later -> later.life() > end.life() && later.same(lease).isPresent())
                .mapToLong(Stand::atNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private static Optional<Term> lastTerm(GrantAnswers answers) {
        return answers.all().stream()
                .map(told -> new Term(told.asked().sentNanos, told.ttlMillis() * 1_000_000))
                .max(Comparator.comparingLong(Term::end));
    }

    /** Whether the step that ended this lease may have applied a request that may end it. */
    private static boolean isUndone(GrantAnswers answers, List<Asked> commands, HeldLease lease, Stand end) {
        List<LockCommand> arrived = commands.stream()
                .filter(asked -> asked.reachedAny(end.formedNanos() + 1))
                .map(asked -> asked.command)
                .toList();
        return commands.stream()
                .filter(asked -> asked.isUnansweredAt(end))
                .anyMatch(asked -> end.same(lease).isPresent()
                        ? asked.command instanceof LockCommand.ReleaseAfter keep
                                && GrantAnswers.means(keep.token(), lease)
                        : answers.mayEnd(lease, asked.command, arrived, end.formedNanos()));
    }
}
