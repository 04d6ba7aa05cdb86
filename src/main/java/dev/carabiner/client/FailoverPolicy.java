package dev.carabiner.client;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Decides when to leave a member whose socket still works. A member that is merely slow, by its
 * {@link HealthProbe}, gets more time. Pure; one for each socket.
 */
final class FailoverPolicy {
    /**
     * The client leaves a member after this many {@code unavailable} responses in a row, if they
     * span more than {@link #REFUSAL_PERIOD}.
     */
    private static final int REFUSAL_LIMIT = 3;

    private static final Duration REFUSAL_PERIOD = Duration.ofSeconds(1);
    /** The same for a member that is merely slow. */
    private static final Duration SLOW_REFUSAL_PERIOD = Duration.ofSeconds(6);

    private final BooleanSupplier hasJoined;

    // Owned by the context of the link.
    private final HealthProbe probe = new HealthProbe();
    private int refusals;
    private long refusedSinceNanos;

    /**
     * @param hasJoined whether the member has sent its welcome. One that is still joining refuses a
     *     probe without {@code noQuorum}, and would pass for merely slow
     */
    FailoverPolicy(BooleanSupplier hasJoined) {
        this.hasJoined = hasJoined;
    }

    void onResponse(boolean unavailable, long nowNanos) {
        if (!unavailable) {
            refusals = 0;
            return;
        }
        probe.doubt();
        if (refusals++ == 0) {
            refusedSinceNanos = nowNanos;
        }
    }

    /** Records the response to a probe, and returns whether it counts as a refusal. */
    boolean onProbeResponse(ServerMessage response) {
        probe.onResponse(response);
        return probe.hasFailed();
    }

    /** Whether the caller must probe the member now. Counts the probe as sent. */
    boolean takeProbe(Calls calls, long nowNanos) {
        if (calls.anyOverdueAt(nowNanos, HealthProbe.DELAY)) {
            probe.doubt();
        }
        return hasJoined.getAsBoolean() && probe.takeRequest(nowNanos);
    }

    boolean keepsRefusing(long nowNanos) {
        return refusals >= REFUSAL_LIMIT
                && nowNanos - refusedSinceNanos
                        > (isMerelySlow(nowNanos) ? SLOW_REFUSAL_PERIOD : REFUSAL_PERIOD).toNanos();
    }

    boolean isOverdue(Calls calls, long nowNanos) {
        return calls.anyOverdueAt(
                nowNanos, isMerelySlow(nowNanos) ? Request.SLOW_MEMBER_TIMEOUT : Request.SILENCE_TIMEOUT);
    }

    /**
     * Whether a renewal should go to another member, while its lease still has the time for that. A
     * member with a quorum is rarely to blame, so the try is not worth sending a burst again.
     *
     * @param seemsPaused whether even pings get no response. By the time such a member has woken and
     *     rejoined, a short lease is over
     */
    boolean risksLease(Calls calls, boolean seemsPaused, long nowNanos) {
        boolean isSuspect = probe.hasFailed() || (seemsPaused && !calls.isBurst());
        return isSuspect
                ? calls.anyRenewalInFlight(call -> call.isOverdueAt(nowNanos, HealthProbe.DELAY))
                : !calls.isBurst() && calls.anyRenewalInFlight(call -> call.isRunningOutAt(nowNanos));
    }

    private boolean isMerelySlow(long nowNanos) {
        return hasJoined.getAsBoolean() && probe.trustsMemberAt(nowNanos);
    }
}
