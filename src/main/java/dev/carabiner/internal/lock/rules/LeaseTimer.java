package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The soft state of a live lease: its deadline, the invocations that may still undo it, and its
 * last use. An attempt <i>uses</i> a lease when it acquires, confirms or renews it.
 */
final class LeaseTimer {
    /** A lease granted to more invocations than this counts as in use: none can undo it. */
    private static final int UNDOABLE_LIMIT = 8;

    final LeaseKey key;
    final FencingToken token;
    /** Breaks ties between equal deadlines, so that the order is total and repeatable. */
    final long serial;
    /** The size of the lease, for {@link LockLimits#leaseBytes}. */
    final int bytes;

    /** The lease as of the last step, so that finding it needs no search among the holders. */
    HeldLease lease;

    /** The time to live that the last renewal asked for. The register holds the longest of all. */
    long ttlMillis;
    /** Whether the term has started. It starts when the register has verified the grant. */
    boolean armed;

    long deadlineNanos;

    /** When the owner must check the lease: at its deadline, or earlier for a checkpoint. */
    long dueNanos;

    long renewals;
    /** Whether this is a grant from the queue that its coordinator has not confirmed yet. */
    boolean unconfirmed;
    /**
     * The invocations whose coordinators may undo the grant. As in the register, except that a
     * grant which no coordinator has confirmed belongs to the one that reclaimed it last.
     */
    List<InvocationId> undoableBy = List.of();
    // The fields of lastUse(). An object for each renewal would burden the garbage collector.
    private @Nullable String lastCoordinator;
    private long lastAttempt;
    /** When that coordinator last used the lease, if {@link #hasBeenUsed}. */
    private long lastUseNanos;

    private boolean hasBeenUsed;
    /** When any other coordinator last used the lease. */
    private OptionalLong usedElsewhereNanos = OptionalLong.empty();

    LeaseTimer(HeldLease lease, long serial) {
        this.lease = lease;
        this.key = lease.key();
        this.token = lease.token();
        this.serial = serial;
        this.bytes = lease.request().bytes();
        this.ttlMillis = lease.ttlMillis();
    }

    /** Records the invocation that receives the grant. No client knows of the lease yet. */
    void assignTo(InvocationId invocation) {
        List<InvocationId> only = List.of(invocation);
        // The lease usually has an equal list, and sharing it saves memory.
        undoableBy = only.equals(lease.undoableBy()) ? lease.undoableBy() : only;
        setLastUse(invocation.toAttemptId());
    }

    /** The last attempt that used the lease, as far as this owner knows. */
    Optional<AttemptId> lastUse() {
        return Optional.ofNullable(lastCoordinator).map(coordinator -> new AttemptId(coordinator, lastAttempt));
    }

    private void setLastUse(AttemptId attempt) {
        lastCoordinator = attempt.coordinator();
        lastAttempt = attempt.number();
    }

    /** Restores the invocations from the register, after this owner has claimed the shard. */
    void restoreInvocations(List<InvocationId> grantedTo) {
        undoableBy = grantedTo;
        // With several invocations, the client may be at any of their coordinators.
        if (grantedTo.size() == 1) {
            setLastUse(grantedTo.get(0).toAttemptId());
        }
    }

    /**
     * Returns the invocations that may undo the lease once {@code invocation} has received the
     * grant too. Its coordinator does not deliver the lease before the reply arrives.
     */
    List<InvocationId> undoableAfterGrantTo(InvocationId invocation) {
        if (undoableBy.isEmpty() || undoableBy.contains(invocation)) {
            return undoableBy;
        }
        if (unconfirmed) {
            // No coordinator has confirmed the grant, so it belongs to the present invocation. A
            // late copy of a past invocation does not count.
            return undoableBy.stream().anyMatch(invocation::isSameCoordinatorNoLaterThan)
                    ? undoableBy
                    : List.of(invocation);
        }
        return undoableBy.size() < UNDOABLE_LIMIT
                ? Stream.concat(undoableBy.stream(), Stream.of(invocation)).toList()
                : List.of();
    }

    /** Returns the invocations that may undo the lease after one has been withdrawn. */
    List<InvocationId> undoableAfterWithdrawing(InvocationId invocation) {
        return undoableBy.stream()
                .filter(grantedTo -> unconfirmed
                        ? !grantedTo.isSameCoordinatorNoLaterThan(invocation)
                        : !grantedTo.equals(invocation))
                .toList();
    }

    /**
     * Records that an attempt has used the lease. A late attempt does not replace a newer one of
     * its coordinator as the last use: it may belong to a socket that has been replaced.
     */
    void recordUse(AttemptId attempt, long nowNanos) {
        if (attempt.coordinator().equals(lastCoordinator)) {
            lastAttempt = Math.max(lastAttempt, attempt.number());
        } else {
            if (hasBeenUsed) {
                usedElsewhereNanos = OptionalLong.of(lastUseNanos);
            }
            setLastUse(attempt);
        }
        lastUseNanos = nowNanos;
        hasBeenUsed = true;
    }

    /**
     * Counts the claim of the shard as a use. For a renewed lease, the register names no
     * coordinator, so the use counts as one by another coordinator.
     */
    void recordClaim(long nowNanos) {
        if (lastCoordinator != null) {
            lastUseNanos = nowNanos;
            hasBeenUsed = true;
        } else {
            usedElsewhereNanos = OptionalLong.of(nowNanos);
        }
    }

    /**
     * Whether a coordinator may end the lease because its client's socket has closed. It may not if
     * another coordinator has used the lease within its time to live. The client may still work
     * there, and rely on the lease for as long as any response has allowed, even one over the
     * closed socket. The order of the attempts does not show where the client is: the last attempt
     * can be a late copy from the socket that it left.
     *
     * @param longestTtlMillis the longest time to live that any attempt has asked for
     */
    boolean isClosableBy(AttemptId last, long longestTtlMillis, long nowNanos) {
        boolean countedOnElsewhere = usedElsewhereNanos.isPresent()
                && nowNanos - usedElsewhereNanos.getAsLong() < longestTtlMillis * 1_000_000;
        return !countedOnElsewhere
                && lastUse()
                        .filter(use -> use.coordinator().equals(last.coordinator()) && use.number() <= last.number())
                        .isPresent();
    }

    static int byDueTime(LeaseTimer a, LeaseTimer b) {
        // Compare by difference: the origin of a monotonic clock is arbitrary, and it may wrap.
        int byTime = Long.signum(a.dueNanos - b.dueNanos);
        return byTime != 0 ? byTime : Long.compare(a.serial, b.serial);
    }
}
