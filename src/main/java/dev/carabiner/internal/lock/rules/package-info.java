/**
 * The rules of locks: how a batch of commands changes one shard of the lock table.
 *
 * <p>May use {@code values}, the JDK, PCollections and annotations. The rules are deterministic,
 * with no Vert.x, clock, thread, log or randomness: time comes in as {@link ClockReading}, and
 * replies and pushes go out as values. They are not pure: a step changes {@link SoftState} in
 * place.
 *
 * <p>Entry class: {@link LockRules}. One <b>step</b> applies one batch to a working copy
 * ({@link Batch}). {@link Acquires} decides about acquires and reclaims, {@link Grants} issues
 * leases, {@link Renewals} extends them, and {@link Terminations} ends them. The step's outcome
 * ({@link LockStep}) takes effect when the register has verified it. {@link Ownership} passes a
 * shard from owner to owner. The state in the register ({@link ShardState}) is the authority. The
 * owner's {@link SoftState} (waits, deadlines, tombstones) lasts for one epoch.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At most one exclusive lease of a lock is live. Shared and permit leases never exceed what
 *       the mode allows. Live means: committed in the register, and not yet released, broken or
 *       expired there.
 *   <li>Tokens strictly increase per lock in the order of grants. A grant uses up its token even if
 *       its reply is lost.
 *   <li>While a wait or lease lives, retries with the same lease id have the effect of one request.
 *       Once it has ended, its tombstone keeps late copies from reviving it, for
 *       {@link LockLimits#TOMBSTONE_LIFETIME} or until the memory for tombstones is full
 *       ({@link TombstoneMemory}).
 *   <li>Each command names the grant that it means, by token or by attempt. The owner refuses it if
 *       the lease id has another grant. A client may omit the token: the command then means the
 *       newest grant of its lease id.
 *   <li>The register records which invocations have received a grant, until its holder has renewed
 *       the lease. So the next owner can undo a grant that no coordinator has delivered. It cannot
 *       undo a lease in use.
 *   <li>A renewal succeeds only if its lease is live in the state that the batch commits.
 *   <li>A lease never expires before its time to live has passed since its grant or its last
 *       acknowledged renewal. That time starts when the register has verified the grant or the
 *       renewal. A new owner restarts it, unless a handover or a checkpoint has recorded the rest.
 *   <li>No renewal shortens a lease, because it may be a late copy. The register keeps the longest
 *       time that any renewal has asked for.
 *   <li>A lease in its minimum hold blocks its lock until the hold is over, or until it is broken.
 *       All other commands treat it as released, so none prolongs or shortens the hold.
 *   <li>A lease changes its mode only from exclusive to shared.
 *   <li>First come, first granted: a new request overtakes no waiter.
 *   <li>A grant from the queue lasts {@link LockLimits#CONFIRMATION_TIMEOUT} unless its coordinator
 *       confirms it, so that a client that is gone does not delay the next one for longer. If owner
 *       and coordinator die together, the grant lasts its time to live.
 *   <li>Only its subject or an admin may change a lease, or the wait before it. The lease id
 *       belongs to that subject until the owner drops the tombstone of the lease.
 *   <li>A withdrawal ends the invocation that it names. It ends nothing that another invocation
 *       asked for, renewed or may hold.
 *   <li>Every command has a defined outcome in every state, and every limit has a named refusal.
 * </ul>
 *
 * <p>A <b>term</b> is the time from the start or extension of a lease to its deadline. A
 * <b>change</b> is what happened to a lease, for the clients that watch its lock. A <b>base</b> is
 * the token from which a new register counts. The page Glossary defines the other terms.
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
