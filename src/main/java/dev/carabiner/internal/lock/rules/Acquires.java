package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies acquires and reclaims. Recognizes retries by their lease id, refuses what the lock's mode
 * or a limit does not allow, and grants or queues the rest.
 */
final class Acquires {
    /**
     * A try gives up before this time, even if the clock of its coordinator is slow. So a wait gains
     * nothing by being held back for longer.
     */
    private static final long HOLD_BACK_LIMIT_MILLIS = 2_500;

    /** A leaving member resends its waits with their tickets, and gives up on a reply after 1.8 s. */
    private static final long TICKET_HOLD_BACK_LIMIT_MILLIS = 1_500;

    private final Batch batch;
    private final SoftState soft;
    private final Grants grants;
    private final Renewals renewals;

    Acquires(Batch batch, Grants grants, Renewals renewals) {
        this.batch = batch;
        this.soft = batch.soft;
        this.grants = grants;
        this.renewals = renewals;
    }

    /**
     * Returns the reply to an acquire. Empty if the reply is held back during the reclaim period or
     * the grace period: {@link #afterReclaimPeriod} replies later.
     */
    Optional<LockReply> acquire(LockCommand.Acquire command) {
        LeaseRequest request = command.request();
        Optional<LockReply> known = replyIfKnown(command);
        if (known.isPresent()) {
            return known;
        }
        Optional<Waiter> waiting = soft.waits.find(request.key());
        Optional<LockReply.Refused> refused = waiting.isPresent() ? Optional.empty() : refuse(command);
        if (refused.isPresent()) {
            return Optional.of(refused.get());
        }
        if (soft.areGrantsPaused() && !command.mayWait()) {
            return holdBack(command);
        }
        if (waiting.isPresent()) {
            return unlessHeldBack(command, retriedWait(waiting.get(), command));
        }
        if (soft.areGrantsPaused() || !grants.canGrantAtOnce(request)) {
            return unlessHeldBack(command, command.mayWait() ? queue(command) : heldByOthers(request));
        }
        return Optional.of(grants.grant(command));
    }

    /**
     * Returns the reply if the lease id has a tombstone, holds the lock, or waits with other
     * arguments. Empty for a new lease id, and for a plain retry of a wait.
     */
    private Optional<LockReply> replyIfKnown(LockCommand.Acquire command) {
        LeaseRequest request = command.request();
        Optional<LeaseTombstone> ended =
                soft.tombstones.find(request.key()).filter(end -> end.refuses(command.invocationId()));
        if (ended.isPresent()) {
            return Optional.of(Refusals.ended(ended.get(), request));
        }
        Optional<HeldLease> held = batch.find(request.key());
        if (held.isPresent()) {
            return Optional.of(
                    held.get().request().equals(request)
                            ? renewals.retriedAcquire(held.get(), command)
                            : Refusals.heldWithOtherArguments(held.get().request(), request));
        }
        return soft.waits
                .find(request.key())
                .map(waiter -> waiter.request)
                .filter(other -> !other.equals(request))
                .map(other -> Refusals.leaseIdInUse(other, request, "waiting with other arguments"));
    }

    private LockReply retriedWait(Waiter waiter, LockCommand.Acquire command) {
        if (!command.mayWait()) {
            return heldByOthers(waiter.request);
        }
        return new LockReply.Queued(refreshWait(waiter, command.invocationId(), command.ticket()));
    }

    @CanIgnoreReturnValue
    private Ticket refreshWait(Waiter waiter, InvocationId by, Optional<Ticket> ticket) {
        // A late copy of an earlier invocation must not take the wait back from the invocation that
        // has it now.
        boolean late = by.isSameCoordinatorNoLaterThan(waiter.invocation);
        Waiter current = ticket.filter(older -> older.compareTo(waiter.ticket) < 0 && isFree(waiter, older))
                .map(older -> movedUp(waiter, older))
                .orElse(waiter);
        soft.waits.reclaimed(current, late ? waiter.invocation : by, batch.now.nanos());
        grants.grantNext(waiter.request.key().lock()); // The wait may have moved to the head, and fit.
        return current.ticket;
    }

    private boolean isFree(Waiter waiter, Ticket ticket) {
        return !soft.waits.holds(waiter.request.key().lock(), ticket);
    }

    /**
     * Moves the wait up to an older ticket. A former owner gave that ticket to another attempt, and
     * the attempt that reached this owner first did not carry it.
     */
    private Waiter movedUp(Waiter waiter, Ticket ticket) {
        soft.waits.remove(waiter);
        Waiter moved = waiter.withTicket(ticket);
        soft.waits.add(moved);
        return moved;
    }

    void reclaim(LockCommand.Reclaim command) {
        for (LockCommand.Wait wait : command.waits()) {
            reclaim(wait, new InvocationId(command.origin().coordinator(), wait.invocation()));
        }
        soft.coordinatorReclaimed(command.origin(), command.part());
    }

    /** Refreshes a known wait, queues an unknown one, or pushes its grant or its end again. */
    private void reclaim(LockCommand.Wait wait, InvocationId invocation) {
        LeaseKey key = wait.request().key();
        Optional<LeaseTombstone> ended = soft.tombstones.find(key).filter(end -> end.refuses(invocation));
        if (ended.isPresent()) {
            endWait(invocation, Refusals.ended(ended.get(), wait.request()), key);
            return;
        }
        Optional<HeldLease> held = batch.find(key);
        Optional<Waiter> waiting = soft.waits.find(key);
        Optional<LeaseRequest> known = held.map(HeldLease::request).or(() -> waiting.map(waiter -> waiter.request));
        if (known.isPresent() && !known.get().equals(wait.request())) {
            endWait(invocation, Refusals.leaseIdInUse(known.get(), wait.request(), "in use with other arguments"), key);
            return;
        }
        if (held.isPresent()) {
            // The wait was granted, but the push was lost. A reclaim does not renew the lease: the
            // client may be gone, and only its coordinator left.
            renewals.reassignIfUnconfirmed(key, invocation);
            batch.push(new Push.GrantedFromQueue(invocation, key, held.get().token(), wait.ticket()));
            return;
        }
        if (waiting.isPresent()) {
            refreshWait(waiting.get(), invocation, Optional.of(wait.ticket()));
            return;
        }
        // Check no limits here. The first owner did so when it queued the wait, and a change of
        // owner must not evict it.
        Optional<LockReply.Refused> conflict = modeConflict(wait.request(), Optional.of(wait.ticket()));
        if (conflict.isPresent()) {
            endWait(invocation, conflict.get(), key);
            return;
        }
        enqueue(wait.request(), wait.ticket(), wait.waitedMillis(), invocation);
        grants.grantNext(key.lock());
    }

    private void endWait(InvocationId invocation, LockReply.Refused refused, LeaseKey key) {
        batch.push(new Push.WaitEnded(invocation, key, refused.reason(), refused.message()));
    }

    private Optional<LockReply.Refused> refuse(LockCommand.Acquire command) {
        Optional<LockReply.Refused> conflict = modeConflict(command.request(), command.ticket());
        if (conflict.isPresent()) {
            return conflict;
        }
        if (batch.isFullOfBytes()) {
            return Optional.of(Refusals.tooMany(
                    "bytes of leases in this shard, its share of locks.memory", batch.limits.leaseBytes()));
        }
        if (batch.isFull()) {
            return Optional.of(Refusals.tooMany("leases in this shard", batch.limits.leasesPerShard()));
        }
        return Optional.empty();
    }

    /** Refuses a request whose mode or limit conflicts with the holders or the older waits. */
    private Optional<LockReply.Refused> modeConflict(LeaseRequest request, Optional<Ticket> ticket) {
        Optional<LockReply.Refused> refused = grants.inUseBefore(request.key().lock(), ticket)
                .filter(other -> !other.canUseSameLockAs(request))
                .map(Refusals::inUse);
        return refused.isPresent() || !request.fixesLimit()
                ? refused
                : grants.fixedLimitBefore(request.key().lock(), ticket)
                        .filter(limit -> limit != request.limit())
                        .map(limit -> Refusals.inUse(LockMode.PERMIT, limit));
    }

    private Optional<Waiter> firstConflictingWait(LeaseRequest request) {
        LockName lock = request.key().lock();
        Predicate<Waiter> conflicts = waiter -> !waiter.request.canUseSameLockAs(request);
        return soft.waits
                .head(lock)
                .filter(conflicts)
                .or(() -> soft.waits.firstWithFixedLimit(lock).filter(conflicts));
    }

    /**
     * Queues a wait. A wait from a former owner may arrive after newer waits whose mode or limit
     * conflicts with it. The older wait wins, so the newer ones end.
     */
    @CanIgnoreReturnValue
    private Ticket enqueue(LeaseRequest request, Ticket ticket, long waitedMillis, InvocationId invocation) {
        Optional<Waiter> head = firstConflictingWait(request);
        while (head.isPresent()) {
            soft.waits.remove(head.get());
            endWait(
                    head.get().invocation,
                    Refusals.inUse(request),
                    head.get().request.key());
            head = firstConflictingWait(request);
        }
        return grants.enqueue(request, ticket, waitedMillis, invocation);
    }

    /**
     * Holds the reply back while grants are paused, because older waits may still be reclaimed.
     * Returns a refusal if that is not possible.
     */
    private Optional<LockReply> holdBack(LockCommand.Acquire command) {
        if (soft.heldBack.size() >= batch.limits.waitersPerLock()) {
            return Optional.of(Refusals.tooMany("attempts during the reclaim period", batch.limits.waitersPerLock()));
        }
        LockCommand.Acquire earlier = soft.heldBack.get(command.request().key());
        if (earlier != null && !earlier.request().equals(command.request())) {
            return Optional.of(
                    Refusals.leaseIdInUse(earlier.request(), command.request(), "asked for with other arguments"));
        }
        soft.heldBack.put(command.request().key(), command);
        return Optional.empty();
    }

    /**
     * Holds the reply to a wait back if grants are about to resume. Its coordinator would take
     * {@code Queued} to mean that the lock is held, and withdraw a short wait, although a try would
     * get the lock. That goes for a wait with a ticket too, which a lapsed grant may have brought.
     * The wait is in the queue meanwhile.
     */
    private Optional<LockReply> unlessHeldBack(LockCommand.Acquire command, LockReply reply) {
        long limitMillis = command.ticket().isEmpty() ? HOLD_BACK_LIMIT_MILLIS : TICKET_HOLD_BACK_LIMIT_MILLIS;
        boolean heldBack = soft.areGrantsPaused()
                && reply instanceof LockReply.Queued
                && soft.graceMillis(batch.now.nanos()) <= limitMillis
                && !wouldDisplaceATry(command)
                && holdBack(command).isEmpty();
        return heldBack ? Optional.empty() : Optional.of(reply);
    }

    /** Whether another coordinator awaits the reply to a try under the same lease id. */
    private boolean wouldDisplaceATry(LockCommand.Acquire wait) {
        LockCommand.Acquire other = soft.heldBack.get(wait.request().key());
        return other != null
                && !other.mayWait()
                && !other.origin().coordinator().equals(wait.origin().coordinator());
    }

    private LockReply queue(LockCommand.Acquire command) {
        LeaseRequest request = command.request();
        LockName lock = request.key().lock();
        if (soft.waits.size(lock) >= batch.limits.waitersPerLock()) {
            return Refusals.tooMany("waiters for this lock", batch.limits.waitersPerLock());
        }
        if (soft.waits.size() >= batch.limits.waitersPerShard()) {
            return Refusals.tooMany("waiters in this shard", batch.limits.waitersPerShard());
        }
        if (soft.waits.memory().isFull() && command.ticket().isEmpty()) {
            return soft.waits.memory().refusal();
        }
        Ticket ticket = enqueue(
                request,
                command.ticket().orElseGet(() -> soft.nextTicket(lock)),
                command.waitedMillis(),
                command.invocationId());
        // With an old ticket, the wait may be at the head now, and fit beside the holders.
        grants.grantNext(lock);
        return new LockReply.Queued(ticket);
    }

    /**
     * Grants to the reclaimed waits in the order of their tickets, then sends the replies that were
     * held back.
     */
    void afterReclaimPeriod() {
        List.copyOf(soft.waits.lockNames()).forEach(grants::grantNext);
        List<LockCommand.Acquire> heldBack = List.copyOf(soft.heldBack.values());
        soft.heldBack.clear();
        for (LockCommand.Acquire command : heldBack) {
            if (!isWaitWithAPushedGrant(command)) {
                acquire(command).ifPresent(reply -> batch.reply(command.origin(), reply));
            }
        }
    }

    /**
     * Such a wait gets no reply, which would confirm its grant. Its coordinator may have died
     * meanwhile, and then the grant must lapse.
     */
    private boolean isWaitWithAPushedGrant(LockCommand.Acquire command) {
        LeaseTimer timer = soft.timers.get(command.request().key());
        return command.mayWait() && timer != null && timer.unconfirmed;
    }

    private LockReply heldByOthers(LeaseRequest request) {
        // A batch can hold a thousand tries, and a semaphore thousands of holders.
        LockView view = batch.view(request.key().lock(), LockView.MAX_REFUSING_HOLDERS);
        return new LockReply.Refused(Refusal.HELD, "another lease holds the lock", Optional.of(view));
    }
}
