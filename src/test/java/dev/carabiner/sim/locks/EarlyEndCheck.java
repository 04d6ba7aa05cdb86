package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A lease lasts as long as its holder's work. The library renews it until the work ends or is told.
 * It never releases it under work that it knows to run, and under other work only after that was
 * told. It tells the work only for a cause: the service reported the loss, renewals failed, or a
 * documented bound has passed.
 */
public final class EarlyEndCheck implements LockCheck {
    private final boolean calm;

    /** @param calm whether members suffer nothing worse than graceful shutdowns */
    public EarlyEndCheck(boolean calm) {
        this.calm = calm;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        return history.works().stream()
                .flatMap(work -> released(work)
                        .or(() -> notRenewed(history, work))
                        .or(() -> toldWithoutCause(history, work))
                        .map(what -> work + " " + what)
                        .stream())
                .findFirst();
    }

    private static Optional<String> released(Work work) {
        long until = work.demand.kind.showsItsWork() ? work.endedNanos : work.unawareUntilNanos();
        return work.demand
                .endings(work.key())
                .filter(call -> call.sentNanos < until && (call.token == 0 || call.token == work.token()))
                .map(call -> "lost its lease to " + call + ", sent at " + LockHistory.seconds(call.sentNanos))
                .findFirst();
    }

    static Optional<String> notRenewed(LockHistory history, Work work) {
        Duration half = Duration.ofMillis(work.request().ttlMillis() / 2);
        long until = Math.min(work.unawareUntilNanos(), work.demand.reportedLostNanos(work.key()));
        // A holder with a slow clock takes a long wait to have ended later than it did.
        long waitedNanos = work.grant.outcome.orElseThrow().waitedMillis() * 1_000_000;
        long last = Math.max(work.beganNanos, work.grant.sentNanos + (long) (waitedNanos / (1 - history.drift() / 2)));
        List<Call> renewals = work.demand.calls(work.key(), Call.Kind.RENEW).toList();
        for (Call renewal : renewals) {
            if (renewal.sentNanos <= work.demand.life().after(last, half)) {
                last = Math.max(last, renewal.sentNanos);
            }
        }
        return work.demand.life().after(last, half) < Math.min(until, history.now())
                ? Optional.of("was not renewed after " + LockHistory.seconds(last))
                : Optional.empty();
    }

    private Optional<String> toldWithoutCause(LockHistory history, Work work) {
        long told = work.toldNanos;
        if (told >= work.endedNanos || told >= boundNanos(history, work)) {
            return Optional.empty();
        }
        boolean lost = work.demand.reportedLostNanos(work.key()) <= told || work.mayHaveExpired(told, history.drift());
        if (!lost) {
            return Optional.of("was told before the bound");
        }
        return calm && work.demand.life().inMember && !isLostToOthers(history, work)
                ? Optional.of("lost its lease although no member failed")
                : Optional.empty();
    }

    /** The earliest time at which the library may end a lease of its own accord. */
    private static long boundNanos(LockHistory history, Work work) {
        Demand demand = work.demand;
        long grace = (long) (Demand.WORK_BOUND.toNanos() * (1 - history.drift() / 2));
        long closing = demand.life().closingNanos;
        long ending = Math.min(closing, demand.origin.goneNanos);
        return switch (demand.kind) {
            case WITH_LOCK -> ending + grace;
            case WITH_VERTICLE -> Math.min(ending, demand.cancelledNanos);
            case ACQUIRE -> Math.min(closing, demand.cancelledNanos);
            // A close gives up on a start() that does not end, but never on a stop().
            case SINGLETON -> demand.life().reacted(work.startedNanos) >= closing + grace ? closing + grace : NEVER;
            case GET_LOCK -> NEVER;
        };
    }

    /** Whether an operator broke the lease, or its last term lacked the voters to renew it. */
    private static boolean isLostToOthers(LockHistory history, Work work) {
        long ttlNanos = work.request().ttlMillis() * 1_000_000;
        return history.servedNanos(work.toldNanos - ttlNanos, work.toldNanos) < ttlNanos
                || history.breaks().isBrokenAt(work.key(), work.token(), work.toldNanos);
    }
}
