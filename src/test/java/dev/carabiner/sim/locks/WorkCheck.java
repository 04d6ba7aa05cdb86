package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The work of two holders that exclude each other never overlaps, unless one of them was told or is
 * paused. The service can end a lease before its holder knows in three ways, and each frees only
 * that lease, and only from that moment:
 *
 * <ul>
 *   <li>An operator breaks it.
 *   <li>Its register is lost, and the cold-start grace has passed.
 *   <li>Its last confirmed term is over, and the holder cannot know: it uses {@code getLock}, or
 *       the clocks differ by more than 1 %.
 * </ul>
 *
 * <p>Even then, a holder that can be told is told as soon as the service reports the loss, and by
 * the end of that term at the latest.
 */
public final class WorkCheck implements LockCheck {
    private final Duration coldStartGrace;
    private final boolean withClients;

    /** @param withClients whether what scripted clients believe to hold counts as work too */
    public WorkCheck(Duration coldStartGrace, boolean withClients) {
        this.coldStartGrace = coldStartGrace;
        this.withClients = withClients;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        List<Hold> holds = new ArrayList<>(withClients ? history.holds() : List.of());
        for (Work work : history.works()) {
            long until = Math.min(work.unawareUntilNanos(), unprotectedNanos(history, work));
            for (HolderLife.Span span : work.demand.life().awake(work.beganNanos, until)) {
                holds.addAll(work.holds(span.fromNanos(), span.untilNanos()));
            }
        }
        return ExclusionCheck.among(history.breaks().cutFrom(holds))
                .or(() -> history.works().stream()
                        .filter(work -> work.demand.kind != Demand.Kind.GET_LOCK && isToldLate(history, work))
                        .map(work -> work + " was told too late")
                        .findFirst());
    }

    private long unprotectedNanos(LockHistory history, Work work) {
        double fastest = 1 - history.drift() / 2;
        long forgotten = history.lossAfter(work.grant.answeredNanos)
                .map(loss -> loss + (long) (coldStartGrace.toNanos() * fastest))
                .orElse(NEVER);
        boolean blind = work.demand.kind == Demand.Kind.GET_LOCK || history.drift() > Work.ALLOWED_DRIFT;
        return blind ? Math.min(forgotten, work.termEndNanos(NEVER, fastest)) : forgotten;
    }

    private static boolean isToldLate(LockHistory history, Work work) {
        long termEnd = work.termEndNanos(work.unawareUntilNanos(), 1 / (1 - history.drift() / 2));
        long known = Math.min(termEnd, work.demand.reportedLostNanos(work.key()));
        long due = work.demand.life().reacted(Math.max(known, work.beganNanos));
        return due < Math.min(work.unawareUntilNanos(), history.now());
    }
}
