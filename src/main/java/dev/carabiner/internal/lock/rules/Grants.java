package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Grants locks: at once, or from the queue in its order. */
final class Grants {
    private final Batch batch;
    private final SoftState soft;
    private final ClockReading now;
    private boolean suspended;
    private int grantsFromQueue;

    Grants(Batch batch) {
        this.batch = batch;
        this.soft = batch.soft;
        this.now = batch.now;
    }

    /** Defers all grants from the queue until {@link #resume} and {@link #grantDeferred}. */
    void suspend() {
        suspended = true;
    }

    void resume() {
        suspended = false;
    }

    @CanIgnoreReturnValue
    Ticket enqueue(LeaseRequest request, Ticket requested, long waitedMillis, InvocationId invocation) {
        // Two waits share a ticket only if a register rolled back and so used an epoch twice, or if
        // a coordinator made up a ticket. Then the later wait gets a new ticket.
        LockName lock = request.key().lock();
        Ticket ticket = soft.waits.holds(lock, requested) ? soft.nextTicket(lock) : requested;
        long sinceNanos = now.nanos() - waitedMillis * 1_000_000;
        soft.waits.add(new Waiter(request, ticket, sinceNanos, invocation, now.nanos()));
        return ticket;
    }

    /** Whether a new request fits beside the holders, and would overtake no waiter. */
    boolean canGrantAtOnce(LeaseRequest request) {
        return soft.waits.size(request.key().lock()) == 0 && fits(request);
    }

    private boolean fits(LeaseRequest request) {
        return Holders.haveRoomFor(batch.held(request.key().lock()), request);
    }

    /** Grants to the waiters in the order of the queue, for as long as the next one fits. */
    void grantNext(LockName lock) {
        while (!soft.areGrantsPaused()) {
            Optional<Waiter> head = soft.waits.head(lock);
            if (head.isEmpty() || !fits(head.get().request)) {
                return;
            }
            if (suspended || batch.isFull() || isAtGrantLimit() || awaitsConfirmations(lock)) {
                soft.deferred.add(lock);
                return;
            }
            grantFromQueue(head.get());
        }
    }

    /** Whether this step has reached its limit of grants from the queues. */
    boolean isAtGrantLimit() {
        return grantsFromQueue >= batch.limits.batch();
    }

    /**
     * Whether the lock has a full window of unconfirmed grants. Further grants would lapse while
     * their coordinators are still confirming the earlier ones.
     */
    private boolean awaitsConfirmations(LockName lock) {
        List<HeldLease> held = batch.held(lock);
        int oldest = held.size() - batch.limits.chunkSize();
        return oldest >= 0
                && Objects.requireNonNull(soft.timers.get(held.get(oldest).key())).unconfirmed;
    }

    /** Makes the grants that {@link #grantNext} has deferred, if the shard has room. */
    void grantDeferred() {
        if (!soft.deferred.isEmpty() && !batch.isFull() && !isAtGrantLimit()) {
            List<LockName> deferred = List.copyOf(soft.deferred);
            soft.deferred.clear();
            deferred.forEach(this::grantNext);
        }
    }

    private void grantFromQueue(Waiter waiter) {
        grantsFromQueue++;
        soft.waits.remove(waiter);
        LeaseRequest request = waiter.request;
        HeldLease lease = batch.grant(request, waiter.invocation);
        // The register gets an ordinary lease. Only the soft state limits it until it is confirmed.
        long termMillis = Math.min(request.ttlMillis(), LockLimits.CONFIRMATION_TIMEOUT.toMillis());
        LeaseTimer timer = soft.addTimer(lease);
        timer.unconfirmed = true;
        timer.assignTo(waiter.invocation);
        batch.startTermWhenVerified(lease, termMillis);
        batch.push(new Push.GrantedFromQueue(waiter.invocation, request.key(), lease.token(), waiter.ticket));
    }

    /** Grants without queueing. Unlike a grant from the queue, this needs no confirm command. */
    LockReply grant(LockCommand.Acquire command) {
        InvocationId invocation = command.invocationId();
        HeldLease lease = batch.grant(command.request(), invocation);
        LeaseTimer timer = soft.addTimer(lease);
        timer.assignTo(invocation);
        timer.recordUse(command.origin(), now.nanos());
        batch.startTermWhenVerified(lease, lease.ttlMillis());
        batch.requireLiveAtEnd(lease);
        return new LockReply.Granted(lease.token(), lease.ttlMillis());
    }

    /** Makes an exclusive lease shared, and grants to shared waiters at the head of the queue. */
    LockReply downgrade(HeldLease lease) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer == null || timer.unconfirmed) {
            // Its coordinator is about to deliver this grant as an exclusive one.
            return Refusals.notHeld(lease.key());
        }
        if (lease.request().mode() == LockMode.PERMIT) {
            return Refusals.notExclusive(lease.key());
        }
        if (lease.request().mode() == LockMode.EXCLUSIVE) {
            batch.replace(batch.setUndoableBy(lease, List.of()).shared());
            batch.recordChange(lease, LockChange.Cause.DOWNGRADED);
            grantNext(lease.key().lock());
        }
        batch.requireLiveAtEnd(lease);
        return new LockReply.Downgraded(lease.token());
    }

    /**
     * The request that shows how the lock is in use: the first holder's or, if the lock is free,
     * that of the next waiter. Waits that are newer than {@code ticket} do not count.
     */
    Optional<LeaseRequest> inUseBefore(LockName lock, Optional<Ticket> ticket) {
        List<HeldLease> held = batch.held(lock);
        return held.isEmpty()
                ? soft.waits.head(lock).filter(before(ticket)).map(waiter -> waiter.request)
                : Optional.of(held.get(0).request());
    }

    /** The fixed limit of a holder or an older wait, if any. All fixed limits are equal. */
    Optional<Integer> fixedLimitBefore(LockName lock, Optional<Ticket> ticket) {
        return Holders.permits(batch.held(lock)).fixed().keySet().stream()
                .findFirst()
                .or(() -> soft.waits
                        .firstWithFixedLimit(lock)
                        .filter(before(ticket))
                        .map(waiter -> waiter.request.limit()));
    }

    private static Predicate<Waiter> before(Optional<Ticket> ticket) {
        return waiter -> ticket.isEmpty() || waiter.ticket.compareTo(ticket.get()) < 0;
    }
}
