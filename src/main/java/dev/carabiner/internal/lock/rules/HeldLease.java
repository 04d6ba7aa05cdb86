package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.util.List;
import java.util.Optional;

/**
 * A lease as the register holds it.
 *
 * @param request the request as it was granted; a retry is compared with it
 * @param ttlMillis the longest time to live that the request or a renewal has asked for
 * @param acquiredMillis when it was granted, in milliseconds since 1970 on the owner's wall clock;
 *     only shown to people
 * @param undoableBy the invocations that may undo the grant, because they have received it or are
 *     about to. A coordinator withdraws one that it does not deliver, and the last withdrawal ends
 *     the lease. Empty once the holder has renewed it: then nobody may undo it. The register stores
 *     them, so that a later owner can undo a grant whose owner died before the reply reached the
 *     coordinator
 * @param minimumHoldMillis the minimum hold: how long the released lease still blocks its lock,
 *     counted from the commit that wrote this number; 0 until the holder releases it
 * @param checkpointMillis the remaining time of its term at its last {@linkplain Checkpoints
 *     checkpoint}; 0 if it has none
 */
public record HeldLease(
        LeaseRequest request,
        FencingToken token,
        long ttlMillis,
        long acquiredMillis,
        List<InvocationId> undoableBy,
        long minimumHoldMillis,
        long checkpointMillis) {
    public HeldLease {
        undoableBy = List.copyOf(undoableBy);
    }

    /** A lease that its holder has not released. */
    public HeldLease(
            LeaseRequest request,
            FencingToken token,
            long ttlMillis,
            long acquiredMillis,
            List<InvocationId> undoableBy) {
        this(request, token, ttlMillis, acquiredMillis, undoableBy, 0, 0);
    }

    /** Whether the holder has released the lease, and it only blocks the lock. */
    public boolean isInMinimumHold() {
        return minimumHoldMillis > 0;
    }

    /** The length of a full term: the time to live, or the next stretch of a minimum hold. */
    long termMillis() {
        return isInMinimumHold()
                ? Math.min(minimumHoldMillis, LockLimits.MINIMUM_HOLD_TERM_LIMIT.toMillis())
                : ttlMillis;
    }

    /** The term that the lease gets from an owner that claims the shard without a handover. */
    long termAfterClaimMillis() {
        return checkpointMillis > 0 ? checkpointMillis : termMillis();
    }

    HeldLease withCheckpointMillis(long next) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, undoableBy, minimumHoldMillis, next);
    }

    /** How much of the minimum hold remains after the present term. */
    long holdAfterTermMillis() {
        return isInMinimumHold() ? minimumHoldMillis - termMillis() : 0;
    }

    HeldLease withMinimumHold(long millis) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, List.of(), millis, 0);
    }

    HeldLease shared() {
        return new HeldLease(
                request.shared(), token, ttlMillis, acquiredMillis, undoableBy, minimumHoldMillis, checkpointMillis);
    }

    public LeaseKey key() {
        return request.key();
    }

    public GrantId id() {
        return new GrantId(request.key(), token);
    }

    HeldLease withTtlMillis(long next) {
        return new HeldLease(request, token, next, acquiredMillis, undoableBy, minimumHoldMillis, checkpointMillis);
    }

    HeldLease withUndoableBy(List<InvocationId> next) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, next, minimumHoldMillis, checkpointMillis);
    }

    /** Whether a command's token names this grant. No token names the lease id's newest grant. */
    boolean matches(Optional<FencingToken> named) {
        return named.isEmpty() || named.get().equals(token);
    }
}
