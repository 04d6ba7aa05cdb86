/**
 * The callers' side of the lock service: the member that a caller is connected to finds the owner
 * of a lock, asks it, and keeps the caller's wait.
 *
 * <p>May use {@code dev.carabiner}, {@code lock.documents}, {@code values}, {@code ring},
 * {@code lock.rules}, {@code protocol}, {@code lock.messages}, {@code base.trace}, {@code ports},
 * {@code membership} and {@code lock}; never {@code lock.owner}.
 *
 * <p>Entry class: {@link LockCoordinator}, which keeps the waits. {@link LockRouter} asks owners,
 * {@link WaitReclaimer} reclaims the waits at a new owner, {@link Watches} passes on changes of
 * locks, {@link LossSubscriptions} tells a holder that its lease is lost. {@link ClosedConnections}
 * repeats what may be lost when the connection to a member ends.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A wait costs memory, never a thread. Nothing here blocks or borrows a worker.
 *   <li>The coordinator repeats a request until its owner has answered or its time is over. If the
 *       owner says {@code moved}, the coordinator looks at the ring and asks the next one. If
 *       the connection to the owner ends, the coordinator asks again at once.
 *   <li>Load costs no lease. New acquires wait in the {@link AcquireBacklog}, and only a {@link Window}
 *       of them is in flight. Renewals pass all that waits, except requests for the same lease. While
 *       an owner is slow, only a {@link LossProbe} is repeated.
 *   <li>An acquire that was never sent is never answered {@code held} or {@code timeout}.
 *   <li>Only a message that was sent after a caller arrived can answer that caller; an answer to an
 *       earlier message does not.
 *   <li>{@link CurrentRequest} carries the id of a request beside the work, to the owner and
 *       into logs.
 * </ul>
 *
 * <p>Glossary: the <b>coordinator</b> is the member that a caller is connected to. A <b>pending
 * acquire</b> is one <b>invocation</b> there. An <b>attempt</b> is one numbered message of a call.
 * The other words are those of {@code lock.rules}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.coordinator;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
