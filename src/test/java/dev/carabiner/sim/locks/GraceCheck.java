package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockReply;
import java.time.Duration;
import java.util.Optional;

/** For one grace after an operator has begun anew, no owner says that a lease is granted, renewed or current. */
public final class GraceCheck implements LockCheck {
    private final Duration coldStartGrace;

    public GraceCheck(Duration coldStartGrace) {
        this.coldStartGrace = coldStartGrace;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        long graceNanos = (long) (coldStartGrace.toNanos() * (1 - history.drift()));
        return history.begunAnew().stream()
                .flatMap(begun -> history.said().stream()
                        .filter(said -> said.atNanos() >= begun && said.atNanos() < begun + graceNanos)
                        .filter(said -> letsWork(said.reply()))
                        .map(said -> said.owner() + " answered " + said.reply() + " at "
                                + LockHistory.seconds(said.atNanos()) + ", in the grace that began at "
                                + LockHistory.seconds(begun)))
                .findFirst();
    }

    private static boolean letsWork(LockReply reply) {
        return reply instanceof LockReply.Granted
                || reply instanceof LockReply.Renewed
                || (reply instanceof LockReply.Checked checked && checked.current());
    }
}
