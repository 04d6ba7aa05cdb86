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
 * @param request the request as it was granted; a repeat is compared with it
 * @param ttlMillis the longest time to live that the request or a renewal has asked for
 * @param acquiredMillis when it was granted, in milliseconds since 1970 on the owner's wall clock;
 *     only shown to people
 * @param grantedTo the invocations that were told of the lease, or are about to be. Their
 *     coordinators withdraw those that they do not deliver, and the last withdrawal ends the lease.
 *     Empty once its holder has renewed it. The register keeps them, so that a later owner can undo
 *     a grant whose owner died before the coordinator had it
 * @param keptMillis how long the lock stays taken although its holder has released it, counted from
 *     the commit that wrote this number; 0 while the holder has not released it
 * @param leftMillis the most that is left of its term, by its last {@linkplain Checkpoints checkpoint};
 *     0 if it has none
 */
public record HeldLease(
        LeaseRequest request,
        FencingToken token,
        long ttlMillis,
        long acquiredMillis,
        List<InvocationId> grantedTo,
        long keptMillis,
        long leftMillis) {
    public HeldLease {
        grantedTo = List.copyOf(grantedTo);
    }

    /** A lease that its holder has not released. */
    public HeldLease(
            LeaseRequest request,
            FencingToken token,
            long ttlMillis,
            long acquiredMillis,
            List<InvocationId> grantedTo) {
        this(request, token, ttlMillis, acquiredMillis, grantedTo, 0, 0);
    }

    /** Whether the holder is done, and the lease only keeps the lock taken. */
    public boolean isKept() {
        return keptMillis > 0;
    }

    /** How long an owner lets the lease run if it does not know how much is left. */
    long termMillis() {
        return isKept() ? Math.min(keptMillis, LockLimits.KEEPING_INTERVAL.toMillis()) : ttlMillis;
    }

    /** How long an owner lets the lease run that claims the shard without a handover. */
    long claimedMillis() {
        return leftMillis > 0 ? leftMillis : termMillis();
    }

    HeldLease withLeftMillis(long next) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, grantedTo, keptMillis, next);
    }

    /** How long the lock stays taken after the present term. */
    long laterMillis() {
        return isKept() ? keptMillis - termMillis() : 0;
    }

    HeldLease keptFor(long millis) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, List.of(), millis, 0);
    }

    HeldLease shared() {
        return new HeldLease(request.shared(), token, ttlMillis, acquiredMillis, grantedTo, keptMillis, leftMillis);
    }

    public LeaseKey key() {
        return request.key();
    }

    public GrantId id() {
        return new GrantId(request.key(), token);
    }

    HeldLease withTtlMillis(long next) {
        return new HeldLease(request, token, next, acquiredMillis, grantedTo, keptMillis, leftMillis);
    }

    HeldLease withGrantedTo(List<InvocationId> next) {
        return new HeldLease(request, token, ttlMillis, acquiredMillis, next, keptMillis, leftMillis);
    }

    /**
     * Whether a command means this grant. A command without a token means the newest grant of its
     * lease id.
     */
    boolean isMeantBy(Optional<FencingToken> named) {
        return named.isEmpty() || named.get().equals(token);
    }
}
