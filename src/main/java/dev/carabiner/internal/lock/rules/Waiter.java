package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseRequest;
import java.util.Optional;

/** A wait in an owner's memory. Owned by the lane of its shard. */
final class Waiter {
    final LeaseRequest request;
    final Ticket ticket;
    /** When the caller began to wait, converted to the owner's clock. */
    final long sinceNanos;

    InvocationId invocation;
    long reclaimedNanos;
    /**
     * The last reclaim by another coordinator. A client that reconnects has its wait at two
     * coordinators until the first one notices.
     */
    Optional<Reclaim> other = Optional.empty();

    /** A reclaim of this wait. */
    record Reclaim(InvocationId by, long nanos) {}

    Waiter(LeaseRequest request, Ticket ticket, long sinceNanos, InvocationId invocation, long reclaimedNanos) {
        this.request = request;
        this.ticket = ticket;
        this.sinceNanos = sinceNanos;
        this.invocation = invocation;
        this.reclaimedNanos = reclaimedNanos;
    }

    /** Returns the same wait with another ticket. */
    Waiter withTicket(Ticket newTicket) {
        Waiter moved = new Waiter(request, newTicket, sinceNanos, invocation, reclaimedNanos);
        moved.other = other;
        return moved;
    }

    /** Records that an invocation has reclaimed the wait. */
    void reclaimed(InvocationId by, long nowNanos) {
        if (!by.coordinator().equals(invocation.coordinator())) {
            other = Optional.of(new Reclaim(invocation, reclaimedNanos));
        }
        invocation = by;
        reclaimedNanos = nowNanos;
    }

    /**
     * Records that a coordinator has given up the wait.
     *
     * @param last the coordinator's last invocation that is given up
     * @return whether the wait can be dropped: no later invocation and no other coordinator has it
     */
    boolean givenUpBy(InvocationId last, long nowNanos) {
        other = other.filter(reclaim -> !reclaim.by().isSameCoordinatorNoLaterThan(last)
                && nowNanos - reclaim.nanos() < LockLimits.RECLAIM_TIMEOUT.toNanos());
        if (!invocation.isSameCoordinatorNoLaterThan(last)) {
            return false;
        }
        other.ifPresent(reclaim -> invocation = reclaim.by());
        return other.isEmpty();
    }
}
