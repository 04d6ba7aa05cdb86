package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Once an owner has answered for a lease, its register always leaves the next owner enough time to
 * keep that promise. {@link ExpiryCheck} notices a checkpoint or a handover with too little time
 * only if the owner then changes, and the holder stays silent until that time is over. For a long
 * lease, a run is too short for that.
 */
public final class CheckpointCheck implements LockCheck {
    private static final long ROUNDING_MILLIS = 2;

    private final Duration coldStartGrace;

    public CheckpointCheck(Duration coldStartGrace) {
        this.coldStartGrace = coldStartGrace;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        for (GrantAnswers.Told told : history.answers().all()) {
            long saidNanos = told.said().atNanos();
            // Of several values at the moment of the answer, only the last is sure to follow it.
            List<Stand> stands = history.stands(told.key(), saidNanos + 1, Long.MAX_VALUE);
            for (Stand stand : stands) {
                long elapsedNanos = Math.max(saidNanos, stand.atNanos()) - told.asked().sentNanos;
                long owedMillis = told.ttlMillis() - (long) (elapsedNanos * (1 + history.drift()) / 1e6);
                if (owedMillis <= 0) {
                    break;
                }
                Optional<Long> left = stand.findInUse(told.key())
                        .filter(lease -> lease.token().value() == told.token())
                        .map(lease -> millisAfterClaim(stand, lease));
                if (left.isPresent() && left.get() < owedMillis - ROUNDING_MILLIS) {
                    return Optional.of(stand + " leaves " + left.get() + " ms to " + told.key() + ", which is owed "
                            + owedMillis + " ms since the answer at " + LockHistory.seconds(saidNanos));
                }
            }
        }
        return Optional.empty();
    }

    /** The time that the lease gets from an owner that claims this value. */
    private long millisAfterClaim(Stand stand, HeldLease lease) {
        if (stand.isNew()) {
            return coldStartGrace.toMillis() + lease.ttlMillis();
        }
        long recorded = lease.checkpointMillis() > 0 ? lease.checkpointMillis() : lease.ttlMillis();
        return stand.state().orElseThrow().remainingMillis().getOrDefault(lease.key(), recorded);
    }
}
