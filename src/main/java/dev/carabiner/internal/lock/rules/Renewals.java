package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Extends leases: on a renewal by the holder, a retried acquire, or a confirm by the coordinator.
 * Also tracks which invocations may still undo a grant.
 *
 * <p>No lease is extended during the grace period. The register may lack its last commits then: a
 * lease in it may have ended, and the holder of the next one may still be working.
 */
final class Renewals {
    private final Batch batch;
    private final SoftState soft;

    Renewals(Batch batch) {
        this.batch = batch;
        this.soft = batch.soft;
    }

    LockReply renew(LockCommand.Renew command) {
        return ifHeld(command.key(), command.token(), command.principal(), found -> renew(found, command));
    }

    /** Applies {@code act} if the principal holds the lease, and returns a refusal otherwise. */
    LockReply ifHeld(
            LeaseKey key, Optional<FencingToken> token, Principal principal, Function<HeldLease, LockReply> act) {
        Optional<HeldLease> found = batch.find(key);
        if (found.isEmpty()) {
            boolean ofAnotherSubject = soft.tombstones
                    .findEnd(key)
                    .filter(ended -> ended.belongsToAnother(principal))
                    .isPresent();
            return ofAnotherSubject ? Refusals.forbidden(key) : refuseMissing(key);
        }
        if (!principal.mayActFor(found.get().request().subject())) {
            return Refusals.forbidden(key);
        }
        if (!found.get().matches(token)) {
            return Refusals.replaced(found.get(), token);
        }
        if (soft.isInGrace()) {
            return Refusals.inGrace(batch);
        }
        return act.apply(found.get());
    }

    /**
     * A renewal proves that the holder has the lease, so no invocation may undo it any more.
     * Recording that makes the first renewal a commit; see {@link Batch#setUndoableBy}.
     */
    private LockReply renew(HeldLease found, LockCommand.Renew command) {
        HeldLease lease = batch.setUndoableBy(found, List.of());
        LeaseTimer timer = timerOf(lease);
        timer.ttlMillis = command.ttlMillis().orElse(timer.ttlMillis);
        if (timer.ttlMillis > lease.ttlMillis()) {
            // The register keeps only the longest time to live. The next owner may start a full
            // one, and a late copy of a renewal that asked for less must not shorten it. A shorter
            // time is known to this owner only.
            lease = lease.withTtlMillis(timer.ttlMillis);
            batch.replace(lease);
        }
        renewed(lease, command.origin());
        batch.requireLiveAtEnd(lease);
        return new LockReply.Renewed(lease.token(), timer.ttlMillis);
    }

    /**
     * Confirms a grant from the queue for its coordinator. That coordinator may still undo the
     * grant until it has delivered it. No other coordinator may, because the lease may be in use as
     * soon as the reply is sent.
     */
    LockReply confirm(LockCommand.Confirm command) {
        Optional<HeldLease> found = batch.find(command.key());
        if (found.isEmpty()) {
            return refuseMissing(command.key());
        }
        if (command.token().equals(FencingToken.NONE)) {
            if (!timerOf(found.get()).undoableBy.contains(command.invocationId())) {
                return Refusals.notHeld(command.key());
            }
        } else if (!found.get().token().equals(command.token())) {
            return Refusals.replaced(found.get(), Optional.of(command.token()));
        }
        if (soft.isInGrace()) {
            return Refusals.inGrace(batch);
        }
        HeldLease lease = addInvocation(found.get(), command.invocationId());
        LeaseTimer timer = timerOf(lease);
        timer.unconfirmed = false;
        recordUse(timer, command.origin());
        batch.startTermWhenVerified(lease, timer.ttlMillis);
        batch.requireLiveAtEnd(lease);
        return new LockReply.Renewed(lease.token(), timer.ttlMillis);
    }

    /**
     * Replies to a retried acquire of a live lease, which counts as a renewal. It must: if this is
     * the reply that reaches the holder, the holder counts its time to live from sending the retry.
     */
    LockReply retriedAcquire(HeldLease held, LockCommand.Acquire command) {
        if (soft.isInGrace()) {
            return Refusals.inGrace(batch);
        }
        HeldLease lease = addInvocation(held, command.invocationId());
        renewed(lease, command.origin());
        batch.requireLiveAtEnd(lease);
        return new LockReply.Granted(lease.token(), timerOf(lease).ttlMillis);
    }

    /**
     * Gives an unconfirmed grant to the invocation that reclaimed it last; only that one may undo
     * it now. A confirmed grant may have been delivered, so it stays with its own invocation until
     * another one acquires it again.
     */
    void reassignIfUnconfirmed(LeaseKey key, InvocationId invocation) {
        LeaseTimer timer = soft.timers.get(key);
        if (timer != null
                && timer.unconfirmed
                && !timer.undoableAfterGrantTo(invocation).equals(timer.undoableBy)) {
            timer.assignTo(invocation);
        }
    }

    /** Records that this invocation receives the grant too, and so may undo it. */
    private HeldLease addInvocation(HeldLease lease, InvocationId invocation) {
        boolean withdrawn = soft.tombstones
                .find(lease.key())
                .filter(ended -> ended.refuses(invocation))
                .isPresent();
        // The coordinator ignores the reply to a late copy of an invocation that it has withdrawn.
        return withdrawn ? lease : batch.setUndoableBy(lease, timerOf(lease).undoableAfterGrantTo(invocation));
    }

    private void renewed(HeldLease lease, AttemptId by) {
        LeaseTimer timer = timerOf(lease);
        timer.unconfirmed = false;
        recordUse(timer, by);
        timer.renewals++;
        batch.recordChange(lease, LockChange.Cause.RENEWED);
        batch.startTermWhenVerified(lease, timer.ttlMillis);
    }

    private void recordUse(LeaseTimer timer, AttemptId attempt) {
        timer.recordUse(attempt, batch.now.nanos());
    }

    private LeaseTimer timerOf(HeldLease lease) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer == null) {
            throw new IllegalStateException("lease without a timer: " + lease.key());
        }
        return timer;
    }

    private LockReply refuseMissing(LeaseKey key) {
        return soft.tombstones
                .findEnd(key)
                .map(ended -> Refusals.lost(key, ended.end()))
                .orElseGet(() -> Refusals.notHeld(key));
    }
}
