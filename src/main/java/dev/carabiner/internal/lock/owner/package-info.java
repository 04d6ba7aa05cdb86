/**
 * The owner's side of the lock service: the member that owns a shard carries out the commands for
 * its locks.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code lock.rules},
 * {@code lock.messages}, {@code base.trace}, {@code base.timing}, {@code ports} and {@code lock};
 * never {@code lock.coordinator}.
 *
 * <p>Entry class: {@link ShardLane}, the sequence of one shard's work at one member.
 * {@link ShardClaim} makes the member its owner, {@link Commit} writes a batch, and {@link Outbox}
 * sends the answers.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>No answer about a lock leaves before the register has confirmed it. A compare-and-set
 *       confirms a batch that changed something. A read confirms one that changed nothing, if it
 *       was sent after the last command had arrived and shows the same value.
 *   <li>From the moment a batch is formed until its outcome is known, its shard answers
 *       nothing at all.
 *   <li>If a write gets no answer, {@link Commit} reads back what became of it. It never treats
 *       such a write as failed.
 *   <li>A member that no longer owns a shard answers {@code moved}. It forwards no request.
 *   <li>Members hear of a change only after the register holds it. One owner sends the changes of
 *       one lock in order, to the members that watch it ({@link InterestedCoordinators}). Changes
 *       can be lost with an owner or a message, so no decision depends on them.
 *   <li>The id of a request travels beside its command and goes into logs only
 *       ({@link RequestLogContext}). Neither the rules of locks nor a register ever see it.
 * </ul>
 *
 * <p>Glossary: a <b>lane</b> is the sequence of one shard's work at one member; the <b>interest</b>
 * of a member is what its callers watch.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.owner;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
