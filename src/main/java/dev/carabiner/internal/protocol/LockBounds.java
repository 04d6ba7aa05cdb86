package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.DurationText;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import java.time.Duration;

/**
 * The bounds of a member for the times in a lock request.
 *
 * @param ttlDefault the time to live if the request gives none
 * @param ttlMin the shortest time to live
 * @param ttlMax the longest time to live
 * @param waitMax the longest wait
 */
public record LockBounds(Duration ttlDefault, Duration ttlMin, Duration ttlMax, Duration waitMax) {
    public LockBounds {
        if (ttlMin.toMillis() < 1 || ttlMin.compareTo(ttlDefault) > 0 || ttlDefault.compareTo(ttlMax) > 0) {
            throw new IllegalArgumentException("ttl: min " + ttlMin + ", default " + ttlDefault + ", max " + ttlMax
                    + " (expected: PT0.001S <= min <= default <= max)");
        }
        if (waitMax.isNegative()) {
            throw new IllegalArgumentException("wait.max: " + waitMax + " (expected: PT0S or more)");
        }
    }

    /** Refuses the request with {@code bad_request} if one of its times is out of bounds. */
    public void check(LeaseRequest request, long waitMillis) {
        Duration unusedTtl = ttl(request.ttlMillis());
        Duration unusedWait = Arguments.millis("wait", waitMillis, Duration.ZERO, waitMax);
    }

    /** Returns the time to live of a renewal, or refuses it with {@code bad_request}. */
    public Duration ttl(long millis) {
        return Arguments.millis("ttl", millis, ttlMin, ttlMax);
    }

    /** Returns the minimum hold of a release, or refuses it with {@code bad_request}. */
    public Duration after(long millis) {
        return Arguments.millis("after", millis, Duration.ZERO, ttlMax);
    }

    /** Fails with {@code bad_request} if a release would be refused with this minimum hold. */
    public static Future<Void> checkHold(long millis, long mostMillis) {
        return millis <= mostMillis ? Future.succeededFuture() : Future.failedFuture(holdTooLong(millis, mostMillis));
    }

    private static OperationFailure holdTooLong(long millis, long mostMillis) {
        return BadRequests.because(
                "atLeast",
                DurationText.format(Duration.ofMillis(millis)),
                "at most " + DurationText.format(Duration.ofMillis(mostMillis)) + ", the members' locks.ttl.max");
    }
}
