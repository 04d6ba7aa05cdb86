package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What the owner knows of a live lease beyond the register: when it ends, and which invocation may
 * still undo it.
 */
final class LeaseTimer {
    /** A lease that so many invocations have asked for counts as in use. */
    private static final int MAX_TOLD = 8;

    final LeaseKey key;
    final FencingToken token;
    /** Breaks ties between equal deadlines, so that the order is total and repeatable. */
    final long serial;
    /** What the lease counts towards {@link LockLimits#leaseBytes}. */
    final int bytes;

    /** The lease as the last step has left it, so that finding it takes no search among the holders. */
    HeldLease lease;

    /** The time to live that the last renewal asked for. The register holds the longest of all. */
    long ttlMillis;
    /** Whether the time of the lease runs. It starts when the register has confirmed the grant. */
    boolean armed;

    long deadlineNanos;

    /** When the owner has to look at the lease: at its deadline, or before that for a checkpoint. */
    long dueNanos;

    long renewals;
    /**
     * Whether the lease was granted from the queue and its coordinator has not confirmed it yet.
     */
    boolean unconfirmed;
    /**
     * The invocations whose coordinators may undo the grant. As in the register, except that a
     * grant which no coordinator has confirmed belongs to the one that reclaimed it last.
     */
    List<InvocationId> undoableBy = List.of();
    // The parts of spokeLast(). An object for each renewal would live for seconds, and burden the collector.
    private Optional<String> speaker = Optional.empty();
    private long lastAttempt;
    /** When that coordinator spoke for the lease last, if {@link #hasSpoken}. */
    private long spokeNanos;

    private boolean hasSpoken;
    /** When any other coordinator spoke for the lease last. */
    private OptionalLong spokeElsewhereNanos = OptionalLong.empty();

    LeaseTimer(HeldLease lease, long serial) {
        this.lease = lease;
        this.key = lease.key();
        this.token = lease.token();
        this.serial = serial;
        this.bytes = lease.request().bytes();
        this.ttlMillis = lease.ttlMillis();
    }

    /**
     * Notes the invocation that the lease is granted to. No client knows of the lease yet.
     */
    void grantedTo(InvocationId invocation) {
        undoableBy = List.of(invocation);
        noteLast(invocation.toAttemptId());
    }

    /** The last attempt that acquired, confirmed or renewed the lease, as far as this owner knows. */
    Optional<AttemptId> spokeLast() {
        return speaker.map(coordinator -> new AttemptId(coordinator, lastAttempt));
    }

    private void noteLast(AttemptId attempt) {
        speaker = Optional.of(attempt.coordinator());
        lastAttempt = attempt.number();
    }

    /** Notes what the register says, as this owner has claimed the shard. */
    void claimed(List<InvocationId> grantedTo) {
        undoableBy = grantedTo;
        // Of several, the client may count on any.
        if (grantedTo.size() == 1) {
            noteLast(grantedTo.get(0).toAttemptId());
        }
    }

    /**
     * Returns the invocations that may undo the lease after one more has been told of it. The
     * coordinator does not deliver the lease before the answer arrives.
     */
    List<InvocationId> undoableAfterTelling(InvocationId invocation) {
        if (undoableBy.isEmpty() || undoableBy.contains(invocation)) {
            return undoableBy;
        }
        if (unconfirmed) {
            // No coordinator has confirmed the grant, so it belongs to the invocation that asks
            // now. A late copy of a past invocation does not count.
            return undoableBy.stream().anyMatch(invocation::isSameCoordinatorNoLaterThan)
                    ? undoableBy
                    : List.of(invocation);
        }
        return undoableBy.size() < MAX_TOLD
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
     * Notes that an attempt has acquired, confirmed or renewed the lease. An attempt that a newer
     * one of its coordinator has overtaken does not become the last one again: it may belong to a
     * socket that has been replaced.
     */
    void spokenForBy(AttemptId attempt, long nowNanos) {
        if (speaker.isPresent() && speaker.get().equals(attempt.coordinator())) {
            lastAttempt = Math.max(lastAttempt, attempt.number());
        } else {
            if (hasSpoken) {
                spokeElsewhereNanos = OptionalLong.of(spokeNanos);
            }
            noteLast(attempt);
        }
        spokeNanos = nowNanos;
        hasSpoken = true;
    }

    /**
     * Notes that this owner took the lease over with its shard. Of a renewed lease it does not know
     * which coordinators have spoken for it.
     */
    void tookOver(long nowNanos) {
        if (speaker.isPresent()) {
            spokeNanos = nowNanos;
            hasSpoken = true;
        } else {
            spokeElsewhereNanos = OptionalLong.of(nowNanos);
        }
    }

    /**
     * Whether a coordinator may end the lease because its client has closed. It may not if another
     * coordinator has spoken for the lease within its time to live. The client may work on there,
     * and count on the lease for as long as any answer has allowed, also one that came over the
     * closed socket. The order of the attempts does not tell where that client is: the last one can
     * be a late copy from the socket that it left.
     *
     * @param longestTtlMillis the longest time to live that any attempt has asked for
     */
    boolean isClosableBy(AttemptId last, long longestTtlMillis, long nowNanos) {
        boolean countedOnElsewhere = spokeElsewhereNanos.isPresent()
                && nowNanos - spokeElsewhereNanos.getAsLong() < longestTtlMillis * 1_000_000;
        return !countedOnElsewhere
                && spokeLast()
                        .filter(word -> word.coordinator().equals(last.coordinator()) && word.number() <= last.number())
                        .isPresent();
    }

    static int byDueTime(LeaseTimer a, LeaseTimer b) {
        // Compare by difference: the origin of a monotonic clock is arbitrary, and it may wrap.
        int byTime = Long.signum(a.dueNanos - b.dueNanos);
        return byTime != 0 ? byTime : Long.compare(a.serial, b.serial);
    }
}
