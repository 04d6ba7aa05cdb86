package dev.carabiner.internal.lock.coordinator;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Distinguishes a lost command from a slow owner, as TCP's tail loss probe does (RFC 8985). An
 * owner replies to the commands of one shard and kind in order, so an overdue attempt is lost if a
 * later one has its reply. Without that evidence, only one overdue call in each interval is
 * retried, as a probe. So retries add no load to an owner that is merely slow.
 */
final class LossProbe {
    /** A little less than the time-out of an attempt, whose timer may fire early by rounding. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(900);

    // Owned by the coordination context.
    private final TreeMap<Long, Runnable> retriesByAttempt = new TreeMap<>();
    private long newestReplied;
    private OptionalLong probedNanos = OptionalLong.empty();

    /**
     * Whether to retry an overdue attempt now. If not, {@link #lost} may return the retry later.
     */
    boolean mayRetry(long attempt, long nowNanos, Runnable retry) {
        if (attempt < newestReplied) {
            return true;
        }
        if (probedNanos.isEmpty() || nowNanos - probedNanos.getAsLong() >= PROBE_INTERVAL.toNanos()) {
            probedNanos = OptionalLong.of(nowNanos);
            return true;
        }
        retriesByAttempt.put(attempt, retry);
        return false;
    }

    void onReply(long attempt) {
        newestReplied = Math.max(newestReplied, attempt);
        probedNanos = OptionalLong.empty();
    }

    boolean hasOverdue() {
        return !retriesByAttempt.isEmpty();
    }

    /** Returns the retries of the overdue attempts that are now known to be lost. */
    Map<Long, Runnable> lost() {
        return retriesByAttempt.headMap(newestReplied);
    }

    /** Forgets an attempt whose call was retried or has ended. */
    void forget(long attempt) {
        if (hasOverdue()) {
            retriesByAttempt.remove(attempt);
        }
    }
}
