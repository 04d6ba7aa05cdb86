package dev.carabiner.sim.locks;

import java.util.Optional;

/** A release reports that its lease had already ended only if that was broken, lost with the registers, or may have expired. */
public final class SoundWorkCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        return history.works().stream()
                .filter(work -> work.demand.failure.contains(work.key().leaseId() + ") had already ended"))
                .filter(work -> !work.mayEverHaveExpired(work.demand.failedNanos, history.drift()))
                .filter(work -> !isLostToOthers(history, work))
                .map(work -> work + " is reported lost")
                .findFirst();
    }

    private static boolean isLostToOthers(LockHistory history, Work work) {
        long failed = work.demand.failedNanos;
        return history.lossAfter(work.grant.sentNanos)
                        .filter(loss -> loss <= failed)
                        .isPresent()
                || history.breaks().isBrokenAt(work.key(), work.token(), failed);
    }
}
