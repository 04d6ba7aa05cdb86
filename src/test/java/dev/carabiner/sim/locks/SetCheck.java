package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A set asks for a lock only when it has all those before it in the order of their UTF-8 bytes, so
 * no cycle of waits can form. It has one wait for all, renews what it has meanwhile, and fails if and
 * only if it has a cause. {@link LateEndCheck} shows that it gives everything back then.
 */
public final class SetCheck implements LockCheck {
    /** How long a set that fails waits for the service to confirm its releases, on a slow clock. */
    private static final Duration GIVING_BACK = Duration.ofMillis(2_300);

    private static final long ROUNDING_MILLIS = 2;

    @Override
    public Optional<String> violation(LockHistory history) {
        return SetProgress.all(history).stream()
                .flatMap(set -> outOfOrder(set)
                        .or(() -> waitsTooLong(history, set))
                        .or(() -> notRenewed(history, set))
                        .or(() -> goesOnAfterALoss(history, set))
                        .or(() -> failsWithoutCause(history, set))
                        .or(() -> toldOtherwise(history, set.demand()))
                        .map(what -> set.demand() + " of " + set.demand().names + " " + what)
                        .stream())
                .findFirst();
    }

    private static Optional<String> outOfOrder(SetProgress set) {
        int at = 0;
        for (Call call : set.demand().calls) {
            if (call.kind == Call.Kind.ACQUIRE) {
                int asked = set.names().indexOf(call.key.lock().value());
                boolean next = asked == at + 1 && set.waits().size() >= asked;
                if (asked != at && !next) {
                    return Optional.of("asks out of order in " + call);
                }
                at = asked;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> waitsTooLong(LockHistory history, SetProgress set) {
        List<Call> calls = set.demand().calls;
        return calls.stream()
                .filter(call -> call.kind == Call.Kind.ACQUIRE && call.millis > ROUNDING_MILLIS)
                .filter(call -> {
                    double passedMillis = (call.sentNanos - calls.get(0).sentNanos) / 1e6 * (1 - history.drift() / 2);
                    return Duration.ofMillis(call.millis + (long) passedMillis - ROUNDING_MILLIS)
                                    .compareTo(set.demand().options.waiting())
                            > 0;
                })
                .map(call -> "waits beyond " + set.demand().options.waiting() + " in " + call)
                .findFirst();
    }

    private static Optional<String> notRenewed(LockHistory history, SetProgress set) {
        return set.waits().stream()
                .flatMap(wait ->
                        EarlyEndCheck.notRenewed(history, wait)
                                .map(what -> "waits, and " + wait.key() + " " + what)
                                .stream())
                .findFirst();
    }

    private static Optional<String> goesOnAfterALoss(LockHistory history, SetProgress set) {
        Demand demand = set.demand();
        for (Work wait : set.waits()) {
            long known = demand.life().reacted(Math.max(wait.beganNanos, demand.reportedLostNanos(wait.key())));
            long due = demand.life().reacted(demand.life().after(known, GIVING_BACK));
            if (known < set.lastGrantNanos()
                    && due < history.now()
                    && (demand.refusal.isEmpty() || demand.emptyHandedNanos > due)) {
                return Optional.of("has not failed by " + LockHistory.seconds(due) + ", though it lost " + wait.key());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> failsWithoutCause(LockHistory history, SetProgress set) {
        Demand demand = set.demand();
        long failed = demand.emptyHandedNanos;
        if (demand.refusal.isEmpty() || Math.min(demand.origin.goneNanos, demand.life().endingNanos) <= failed) {
            return Optional.empty();
        }
        boolean caused = switch (demand.refusal.get()) {
            case "held" -> demand.options.waiting().isZero();
            case "timeout" ->
                Duration.ofNanos((long) ((failed - demand.askedNanos) * (1 + history.drift())))
                                .plusMillis(ROUNDING_MILLIS)
                                .compareTo(demand.options.waiting())
                        >= 0;
            case "lost" -> mayHaveLost(history, demand);
            case "unavailable" ->
                mayHaveLost(history, demand) || demand.calls.stream().anyMatch(call -> !call.heard(Outcome.OK));
            case "too_many" -> demand.calls.stream().anyMatch(call -> call.heard("too_many"));
            default -> false;
        };
        return caused
                ? Optional.empty()
                : Optional.of("fails with " + demand.refusal.get() + " at " + LockHistory.seconds(failed)
                        + ", without a cause");
    }

    private static boolean mayHaveLost(LockHistory history, Demand set) {
        long failed = set.emptyHandedNanos;
        return set.grants()
                .anyMatch(grant -> set.reportedLostNanos(grant.key) <= failed
                        || new Work(set, grant, failed).mayEverHaveExpired(failed, history.drift()));
    }

    /** The set is lost with the first of its leases, and not otherwise. */
    private static Optional<String> toldOtherwise(LockHistory history, Demand set) {
        long first = set.works.stream().mapToLong(work -> work.toldNanos).reduce(NEVER, Math::min);
        long due = set.life().reacted(Math.min(first, set.toldNanos));
        return due < Math.min(history.now(), Math.max(first, set.toldNanos))
                ? Optional.of("is not lost together with its first lease, by " + LockHistory.seconds(due))
                : Optional.empty();
    }
}
