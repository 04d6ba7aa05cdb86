package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Ends leases and waits: by release, cancel, withdrawal, break, expiry or reclaim timeout. */
final class Terminations {
    private final Batch batch;
    private final SoftState soft;
    private final Grants grants;

    Terminations(Batch batch, Grants grants) {
        this.batch = batch;
        this.soft = batch.soft;
        this.grants = grants;
    }

    /**
     * Drops the waits that no coordinator reclaims any more. Call this after the commands of a
     * step: they may contain reclaims that arrived while the owner could not commit.
     */
    void dropUnreclaimed() {
        if (soft.hasUnreadReclaims) {
            return;
        }
        long nowNanos = batch.now.nanos();
        List<Waiter> stale = new ArrayList<>();
        Optional<Waiter> stalest = soft.waits.leastRecentlyReclaimed();
        while (stalest.isPresent() && nowNanos - stalest.get().reclaimedNanos >= LockLimits.RECLAIM_TIMEOUT.toNanos()) {
            soft.waits.remove(stalest.get());
            stale.add(stalest.get());
            stalest = soft.waits.leastRecentlyReclaimed();
        }
        if (!stale.isEmpty()) {
            grantNextBehind(stale);
        }
    }

    /**
     * Grants to the waiters behind the dropped ones. A dropped waiter at the head may have blocked
     * others that fit. Call this only after all of them are removed, or a grant could go to a
     * waiter that is about to be dropped.
     */
    private void grantNextBehind(List<Waiter> dropped) {
        Set<LockName> locks = new LinkedHashSet<>();
        dropped.forEach(waiter -> locks.add(waiter.request.key().lock()));
        locks.forEach(grants::grantNext);
    }

    void forgetCoordinator(String coordinator) {
        soft.heldBack
                .values()
                .removeIf(command -> command.origin().coordinator().equals(coordinator));
        List<Waiter> gone = new ArrayList<>();
        InvocationId last = new InvocationId(coordinator, Long.MAX_VALUE);
        soft.waits.forEach(waiter -> {
            if (waiter.givenUpBy(last, batch.now.nanos())) {
                soft.waits.remove(waiter);
                gone.add(waiter);
            }
        });
        grantNextBehind(gone);
        soft.coordinatorGone(coordinator);
    }

    /**
     * Expires the leases whose deadlines have passed, with or without waiters, and writes the
     * checkpoints that are due. One step handles at most {@link LockLimits#chunkSize} leases. That is
     * safe: a lease may always end late, and can be renewed until it has ended.
     */
    void expireDue() {
        int left = batch.limits.chunkSize();
        while (left-- > 0 && !soft.deadlines.isEmpty() && batch.now.nanos() - soft.deadlines.first().dueNanos >= 0) {
            LeaseTimer timer = soft.deadlines.first();
            if (batch.now.nanos() - timer.deadlineNanos >= 0) {
                expire(timer);
            } else {
                Checkpoints.write(batch, timer);
            }
        }
    }

    /** Handles the end of a term: continues or ends a minimum hold, or expires the lease. */
    private void expire(LeaseTimer timer) {
        HeldLease lease = timer.lease;
        if (lease.holdAfterTermMillis() > 0) {
            batch.startMinimumHold(lease, lease.holdAfterTermMillis());
            return;
        }
        if (lease.isInMinimumHold()) {
            free(lease);
            return;
        }
        batch.remove(lease, LockChange.Cause.EXPIRED);
        // An unconfirmed grant was never held. If a coordinator still has its wait, the wait
        // continues with the same ticket.
        if (!timer.unconfirmed) {
            addTombstone(lease, LeaseTombstone.End.EXPIRED);
            timer.lastUse()
                    .ifPresent(last -> batch.push(
                            new Push.LeaseLost(last.coordinator(), timer.key, lease.token(), Push.Loss.EXPIRED, "")));
        }
        grants.grantNext(timer.key.lock());
    }

    LockReply release(LockCommand.Release command) {
        return release(command, lease -> released(lease, command.origin().coordinator()));
    }

    /** Releases with a minimum hold. Only a break can end the hold early. */
    LockReply releaseAfter(LockCommand.ReleaseAfter command) {
        LockCommand.Release release =
                new LockCommand.Release(command.origin(), command.key(), command.token(), command.principal());
        return release(release, lease -> {
            notifyLastCoordinator(lease, command.origin().coordinator());
            batch.startMinimumHold(lease, command.afterMillis());
            batch.recordChange(lease, LockChange.Cause.KEPT);
            return new LockReply.Released(lease.token());
        });
    }

    private LockReply release(LockCommand.Release command, Function<HeldLease, LockReply> ending) {
        Optional<HeldLease> held = batch.find(command.key());
        if (held.isEmpty()) {
            return retriedRelease(command);
        }
        if (!command.principal().mayActFor(held.get().request().subject())) {
            return Refusals.forbidden(command.key());
        }
        if (!held.get().matches(command.token())) {
            return Refusals.replaced(held.get(), command.token());
        }
        return ending.apply(held.get());
    }

    private LockReply released(HeldLease lease, String coordinator) {
        notifyLastCoordinator(lease, coordinator);
        free(lease);
        return new LockReply.Released(lease.token());
    }

    private void free(HeldLease lease) {
        batch.remove(lease, LockChange.Cause.RELEASED);
        addTombstone(lease, LeaseTombstone.End.RELEASED);
        grants.grantNext(lease.key().lock());
    }

    /**
     * Notifies the coordinator that used the lease last, if the lease ends through another
     * coordinator. Otherwise the client there would continue to work.
     */
    private void notifyLastCoordinator(HeldLease lease, String endedBy) {
        lastUse(lease)
                .filter(last -> !last.coordinator().equals(endedBy))
                .ifPresent(last -> batch.push(
                        new Push.LeaseLost(last.coordinator(), lease.key(), lease.token(), Push.Loss.RELEASED, "")));
    }

    private Optional<AttemptId> lastUse(HeldLease lease) {
        LeaseTimer timer = soft.timers.get(lease.key());
        return timer == null ? Optional.empty() : timer.lastUse();
    }

    /** Replies to a release without a live lease. A retry succeeds, if the tombstone remains. */
    private LockReply retriedRelease(LockCommand.Release command) {
        LeaseKey key = command.key();
        Optional<LeaseTombstone> found = soft.tombstones.findEnd(key);
        if (found.isEmpty()) {
            return Refusals.notHeld(key);
        }
        LeaseTombstone ended = found.get();
        if (ended.belongsToAnother(command.principal())) {
            return Refusals.forbidden(key);
        }
        boolean retried = ended.end() == LeaseTombstone.End.RELEASED && ended.matches(command.token());
        return retried ? new LockReply.Released(ended.token().orElseThrow()) : Refusals.lost(key, ended.end());
    }

    /**
     * Ends the lease of a closed socket, unless the client may still work over another socket. That
     * is possible if a later attempt of the same coordinator has used the lease, or if another
     * coordinator has used it within the time to live. A new owner does not know who used a renewed
     * lease before its claim, so it closes no such lease until a time to live has passed.
     */
    LockReply close(LockCommand.Close command) {
        Optional<HeldLease> held =
                batch.find(command.key()).filter(lease -> lease.token().equals(command.token()));
        if (held.isEmpty()) {
            return Refusals.notHeld(command.key());
        }
        AttemptId closing = new AttemptId(command.origin().coordinator(), command.lastAttempt());
        boolean last = Optional.ofNullable(soft.timers.get(command.key()))
                .filter(timer -> timer.isClosableBy(closing, held.get().ttlMillis(), batch.now.nanos()))
                .isPresent();
        return last ? released(held.get(), command.origin().coordinator()) : Refusals.usedElsewhere(command.key());
    }

    /**
     * Cancels an acquire: ends its try, wait or lease. The tombstone also refuses an acquire that
     * arrives after its cancel.
     */
    LockReply cancel(LockCommand.Cancel command) {
        LeaseKey key = command.key();
        Optional<String> subject = subjectOf(key);
        if (subject.isPresent() && !command.principal().mayActFor(subject.get())) {
            return Refusals.forbidden(key);
        }
        Optional<HeldLease> held = batch.find(key);
        if (command.token().isPresent()
                && held.filter(lease -> lease.matches(command.token())).isEmpty()) {
            // The grant that the command names has ended. A lease or wait that now has its lease id
            // belongs to another attempt.
            return new LockReply.Cancelled(false, false, Optional.empty());
        }
        held.ifPresent(lease -> notifyLastCoordinator(lease, command.origin().coordinator()));
        boolean ended = terminate(key);
        // Restart the tombstone's lifetime, however the lease ended: the acquire that this cancel
        // must stop may still be in flight.
        LeaseTombstone end = held.map(
                        lease -> LeaseTombstone.of(lease, LeaseTombstone.End.CANCELLED, batch.now.nanos()))
                .or(() -> soft.tombstones.findEnd(key).map(before -> before.at(batch.now.nanos())))
                .orElseGet(() -> LeaseTombstone.cancelled(
                        key, subject.orElse(command.principal().subject()), batch.now.nanos()));
        soft.tombstones.add(end);
        return new LockReply.Cancelled(ended, false, held.map(HeldLease::token));
    }

    private Optional<String> subjectOf(LeaseKey key) {
        return batch.find(key)
                .map(HeldLease::request)
                .or(() -> soft.waits.find(key).map(waiter -> waiter.request))
                .or(() -> Optional.ofNullable(soft.heldBack.get(key)).map(LockCommand.Acquire::request))
                .map(LeaseRequest::subject)
                .or(() -> soft.tombstones.findEnd(key).map(LeaseTombstone::subject));
    }

    /**
     * Ends the lease and the wait under this id, and refuses its acquire if that is held back.
     */
    private boolean terminate(LeaseKey key) {
        Optional<HeldLease> held = batch.find(key);
        held.ifPresent(this::undo);
        Optional<Waiter> waiting = soft.waits.find(key);
        waiting.ifPresent(this::notifyCancelled);
        waiting.ifPresent(this::drop);
        Optional<LockCommand.Acquire> heldBack = Optional.ofNullable(soft.heldBack.get(key));
        heldBack.ifPresent(this::refuseHeldBack);
        return held.isPresent() || waiting.isPresent() || heldBack.isPresent();
    }

    /** Keeps the coordinators from reclaiming the wait at an owner that lacks the tombstone. */
    private void notifyCancelled(Waiter waiter) {
        LeaseKey key = waiter.request.key();
        LockReply.Refused why = Refusals.lost(key, LeaseTombstone.End.CANCELLED);
        batch.push(new Push.WaitEnded(waiter.invocation, key, why.reason(), why.message()));
        waiter.other.ifPresent(other -> batch.push(new Push.WaitEnded(other.by(), key, why.reason(), why.message())));
    }

    private void undo(HeldLease lease) {
        batch.remove(lease, LockChange.Cause.RELEASED);
        grants.grantNext(lease.key().lock());
    }

    private void drop(Waiter waiter) {
        soft.waits.remove(waiter);
        grantNextBehind(List.of(waiter));
    }

    private void refuseHeldBack(LockCommand.Acquire acquire) {
        LeaseKey key = acquire.request().key();
        soft.heldBack.remove(key);
        batch.reply(acquire.origin(), Refusals.lost(key, LeaseTombstone.End.CANCELLED));
    }

    /**
     * Undoes one invocation that its coordinator has not delivered. Ends its wait, unless another
     * coordinator or a later invocation has reclaimed that. Ends its lease, if all other
     * invocations that received the grant are withdrawn too. Anything else under that lease id may
     * belong to a client that is working.
     */
    LockReply withdraw(LockCommand.Withdraw command) {
        LeaseKey key = command.key();
        InvocationId invocation = command.invocationId();
        Optional<HeldLease> held = batch.find(key);
        Optional<HeldLease> own = held.filter(lease -> isLastWithdrawal(lease, invocation));
        own.ifPresent(this::undo);
        Optional<Waiter> waiting = soft.waits.find(key);
        Optional<Waiter> ownWait = waiting.filter(waiter -> waiter.givenUpBy(invocation, batch.now.nanos()));
        ownWait.ifPresent(this::drop);
        Optional<LockCommand.Acquire> heldBack = Optional.ofNullable(soft.heldBack.get(key));
        Optional<LockCommand.Acquire> ownHeldBack =
                heldBack.filter(other -> other.invocationId().isSameCoordinatorNoLaterThan(invocation));
        ownHeldBack.ifPresent(this::refuseHeldBack);
        Optional<LeaseTombstone> before = soft.tombstones.find(key);
        if (before.filter(end -> end.refuses(invocation)).isEmpty()) {
            // The acquire of this invocation may still be in flight.
            List<InvocationId> invocations =
                    before.map(end -> end.invocationsAnd(invocation)).orElse(List.of(invocation));
            soft.tombstones.add(LeaseTombstone.withdrawn(key, invocations, batch.now.nanos()));
        }
        boolean stillExists = !held.equals(own) || !waiting.equals(ownWait) || !heldBack.equals(ownHeldBack);
        boolean ended = own.isPresent() || ownWait.isPresent() || ownHeldBack.isPresent();
        return new LockReply.Cancelled(ended, stillExists, Optional.empty());
    }

    /** Records a withdrawal. Returns whether no other invocation can have delivered the lease. */
    private boolean isLastWithdrawal(HeldLease lease, InvocationId invocation) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer == null || timer.undoableBy.isEmpty()) {
            return false;
        }
        List<InvocationId> rest = timer.undoableAfterWithdrawing(invocation);
        if (!rest.isEmpty() && !timer.unconfirmed) {
            batch.setUndoableBy(lease, rest);
        }
        return rest.isEmpty();
    }

    /**
     * Ends the named grants. The reply also lists those that an earlier copy of the request has
     * broken.
     */
    LockReply breakLeases(LockCommand.Break command) {
        List<LockReply.Broken.Lease> broken = new ArrayList<>();
        Set<FencingToken> named = new HashSet<>(command.tokens());
        for (HeldLease lease : batch.held(command.lock())) {
            if (named.contains(lease.token()) && batch.wasCommitted(lease.token())) {
                breakLease(lease, command.reason());
                broken.add(new LockReply.Broken.Lease(
                        lease.token(), lease.request().holder()));
            }
        }
        if (broken.size() < command.tokens().size()) {
            broken.addAll(brokenBefore(command, named));
        }
        grants.grantNext(command.lock());
        return new LockReply.Broken(broken);
    }

    private void breakLease(HeldLease lease, String reason) {
        lastUse(lease)
                .ifPresent(last -> batch.push(
                        new Push.LeaseLost(last.coordinator(), lease.key(), lease.token(), Push.Loss.BROKEN, reason)));
        batch.remove(lease, LockChange.Cause.BROKEN);
        addTombstone(lease, LeaseTombstone.End.BROKEN);
    }

    private List<LockReply.Broken.Lease> brokenBefore(LockCommand.Break command, Set<FencingToken> named) {
        List<LockReply.Broken.Lease> before = new ArrayList<>();
        for (LeaseTombstone ended : soft.tombstones.broken()) {
            if (ended.key().lock().equals(command.lock())) {
                ended.token()
                        .filter(named::contains)
                        .ifPresent(token -> before.add(new LockReply.Broken.Lease(token, ended.holder())));
            }
        }
        return before;
    }

    private void addTombstone(HeldLease lease, LeaseTombstone.End how) {
        soft.tombstones.add(LeaseTombstone.of(lease, how, batch.now.nanos()));
    }
}
