package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.FencingToken;
import java.util.Optional;

/** A release reports that its lease had already ended only if that was broken, lost with the registers, or may have expired. */
public final class SoundWorkCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        return history.works().stream()
                .filter(work -> work.demand.failure.contains(work.key().leaseId() + ") had already ended"))
                .filter(work -> !work.mayEverHaveExpired(work.demand.failedNanos, history.drift()))
                .filter(work -> history.lossAfter(work.grant.sentNanos).isEmpty() && !isBroken(history, work))
                .map(work -> work + " is reported lost")
                .findFirst();
    }

    private static boolean isBroken(LockHistory history, Work work) {
        return history.breaks().stream()
                .anyMatch(asked -> asked.command instanceof LockCommand.Break command
                        && command.tokens().contains(new FencingToken(work.token())));
    }
}
