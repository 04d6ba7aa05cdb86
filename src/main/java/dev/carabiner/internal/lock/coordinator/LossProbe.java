package dev.carabiner.internal.lock.coordinator;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tells a lost command from a slow owner, as TCP's tail loss probe does (RFC 8985). An owner answers
 * the commands of one shard and kind in order. So an overdue one is lost if a later one was answered.
 * Without such evidence, only one of the overdue calls is repeated in each interval, to get it.
 */
final class LossProbe {
    // Owned by the coordination context.
    private final Set<LockRouter.Call> overdue = new LinkedHashSet<>();
    private long newestAnswered;
    private OptionalLong probedNanos = OptionalLong.empty();

    /** Whether to repeat an overdue call now. If not, {@link #lost} may return it later. */
    boolean repeats(LockRouter.Call call, long nowNanos) {
        if (isLost(call)) {
            return true;
        }
        // A little less than the time-out, whose timer may round.
        if (probedNanos.isEmpty()
                || nowNanos - probedNanos.getAsLong() >= LockRouter.ATTEMPT_TIMEOUT.toNanos() / 10 * 9) {
            probedNanos = OptionalLong.of(nowNanos);
            return true;
        }
        overdue.add(call);
        return false;
    }

    void answered(long attempt) {
        newestAnswered = Math.max(newestAnswered, attempt);
        probedNanos = OptionalLong.empty();
    }

    boolean hasOverdue() {
        return !overdue.isEmpty();
    }

    List<LockRouter.Call> lost() {
        return overdue.stream().filter(this::isLost).toList();
    }

    /** Forgets a call that was repeated or has ended. */
    void forget(LockRouter.Call call) {
        if (hasOverdue()) {
            overdue.remove(call);
        }
    }

    private boolean isLost(LockRouter.Call call) {
        return call.newestAttempt < newestAnswered;
    }
}
