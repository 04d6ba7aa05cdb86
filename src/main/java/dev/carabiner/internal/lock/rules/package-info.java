/**
 * The rules of locks: how a batch of commands changes one shard of the lock table.
 *
 * <p>May use {@code values}, the JDK and annotations. No Vert.x, clock, thread, log or randomness:
 * time comes in as {@link Now}, and answers and messages go out as values.
 *
 * <p>Entry class: {@link LockRules}. {@link Ownership} passes a shard from owner to owner. The
 * state in the register ({@link ShardState}) is the authority. What only the owner knows
 * ({@link SoftState}: waits, deadlines, tombstones) lives and dies with one ownership.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At most one exclusive lease of a lock is live. Shared and permit leases never exceed what
 *       the mode allows. Live means: committed in the register, and not yet released, broken or
 *       expired there.
 *   <li>Tokens strictly increase per lock in the order of grants. A grant burns its token even if
 *       its answer is lost.
 *   <li>While a wait or lease lives, repeats of its request with the same lease id have the effect
 *       of one. Once it has ended, its tombstone keeps late copies from reviving it, for
 *       {@link LockLimits#TOMBSTONE_LIFETIME} or until the memory for tombstones is full
 *       ({@link TombstoneMemory}).
 *   <li>Each command names the grant that it means, by token or by attempt. The owner refuses it if
 *       another grant stands. A client may omit the token: the command then means the newest grant
 *       of its lease id.
 *   <li>The register records which invocations have been told of a lease, until its holder has
 *       renewed it. So the next owner can undo a grant that no coordinator has delivered. It cannot
 *       undo a lease in use.
 *   <li>A renewal is confirmed only if its lease stands in what the batch commits.
 *   <li>A lease never expires before its time to live has passed since its grant or its last
 *       acknowledged renewal. That time starts when the register has confirmed the grant or the
 *       renewal. It starts anew with a new owner that was not told how much is left.
 *   <li>No renewal brings the end of a lease nearer, for it may be a late copy. The register keeps
 *       the longest time that any renewal has asked for.
 *   <li>A lease that was released with a time keeps its lock for that time, or until it is broken.
 *       To all other commands it is released, so none prolongs or shortens it.
 *   <li>A lease changes its mode only from exclusive to shared.
 *   <li>First come, first granted: a newcomer passes no waiter.
 *   <li>A grant from the queue lasts {@link LockLimits#CONFIRMATION_TIMEOUT} unless its coordinator
 *       confirms it, so that a client that is gone does not delay the next one for longer. If owner
 *       and coordinator die together, the grant lasts its time to live.
 *   <li>Only its subject or an admin may change a lease, or the wait before it. The lease id
 *       belongs to that subject until the owner drops the tombstone of the lease.
 *   <li>A withdrawal ends the invocation that it names. It ends nothing that another invocation
 *       asked for, renewed or may hold.
 *   <li>Every command has a defined outcome in every state, and every bound has a named refusal.
 * </ul>
 *
 * <p>Glossary:
 *
 * <ul>
 *   <li><b>lock</b>: a name. <b>shard</b>: a part of the lock table, one register.
 *   <li><b>lease</b>: one grant of a lock to one <b>holder</b>, for a <b>time to live</b> (ttl),
 *       known by its <b>lease id</b>. A holder is never a thread.
 *   <li><b>fencing token</b>: the number of a grant, for resources that refuse older ones.
 *   <li><b>owner</b>: the member that serves a shard. A <b>claim</b> makes it owner, and each claim
 *       begins an <b>epoch</b>.
 *   <li><b>coordinator</b>: the member that a caller is connected to. <b>invocation</b>: one
 *       request of a caller there, which ends delivered or withdrawn, never both. <b>attempt</b>:
 *       one of the numbered messages that an invocation sends to owners. To <b>reclaim</b> a wait
 *       is to tell an owner of it again.
 *   <li><b>wait</b>: a request in a queue; its <b>ticket</b> is its place. A <b>try</b> is a
 *       request that would not wait.
 *   <li><b>grant, renew, release, cancel, break, expire, withdraw</b>: what can happen to a lease
 *       or a wait. A <b>kept</b> lease is released, and still takes its lock (a minimum hold).
 *   <li><b>change</b>: what happened to a lease, sent to the clients that watch its lock.
 *   <li><b>tombstone</b>: what the owner remembers of a lease or wait that has ended.
 *   <li><b>reclaim period</b>: the time in which a new owner grants nothing, so that coordinators
 *       can reclaim the waits that the former owner knew. <b>grace</b>: the time in which a
 *       register that was created anew, or may lack commits, grants and confirms no lease.
 * </ul>
 *
 * <p>Sources: leases are Gray and Cheriton, "Leases: an efficient fault-tolerant mechanism for
 * distributed file cache consistency" (1989), sections 2 and 3; fencing tokens are the sequencers
 * of Burrows, "The Chubby lock service" (2006), section 2.4.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
