/**
 * The owner's side of the lock service: the member that owns a shard applies the commands for its
 * locks.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code lock.rules},
 * {@code lock.messages}, {@code base.trace}, {@code base.timing}, {@code ports} and {@code lock};
 * never {@code lock.coordinator}.
 *
 * <p>Entry class: {@link ShardLane}, the sequence of one shard's work at one member.
 * {@link ShardClaim} makes the member the shard's owner. Commands wait in the {@link LaneInbox}.
 * The lane applies a batch of them by the lock rules, {@link Commit} writes the new state, and
 * {@link Outbox} sends the replies.
 *
 * <p>Three paths lead through a lane:
 *
 * <ul>
 *   <li>An <b>acquire</b> of a free lock adds a lease to the shard, so its batch is a commit. The
 *       reply leaves after the compare-and-set. A wait for a held lock changes only the soft state.
 *       Its grant follows as a push, which its coordinator confirms.
 *   <li>A <b>renewal</b> usually moves only a deadline in the soft state. A read of the register
 *       then proves that this member still owns the shard, so any later owner starts the lease's
 *       term after the renewal.
 *   <li>A <b>change of owner</b> starts when the ring names another member. That member requests a
 *       handover. The former owner commits the remaining times and sends its soft state, and the
 *       successor commits the next epoch. Without a handover, each lease gets a full term or that
 *       of its checkpoint, and the coordinators reclaim their waits.
 * </ul>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The owner reports no outcome before the register has verified it. A compare-and-set
 *       verifies a batch that changed something. A read verifies one that changed nothing, if it
 *       was sent after the last command had arrived and shows the same value.
 *   <li>From the moment a batch is formed until its outcome is known, its shard reports no other
 *       outcome.
 *   <li>If a write times out, {@link Commit} reads the register to learn its outcome. It never
 *       treats such a write as failed.
 *   <li>A member that no longer owns a shard replies {@code moved}. It forwards no request.
 *   <li>Members receive a change only after the register holds it. One owner sends the changes of
 *       one lock in order, to the members that watch it ({@link InterestedCoordinators}). Changes
 *       can be lost with an owner or a message, so no decision depends on them.
 *   <li>The id of a request travels beside its command and goes into logs only
 *       ({@link RequestLogContext}). Neither the rules of locks nor a register ever see it.
 * </ul>
 *
 * <p>The <b>interest</b> of a member is the set of locks that its callers watch. The page Glossary
 * defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.owner;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
