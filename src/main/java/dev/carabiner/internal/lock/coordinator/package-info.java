/**
 * The coordinator: the member that received a request sends it to the owner of the lock, retries
 * it, and keeps the caller's wait.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code lock},
 * {@code lock.documents}, {@code lock.messages}, {@code lock.rules}, {@code protocol},
 * {@code base.timing}, {@code base.trace}, {@code ports} and {@code membership}; never
 * {@code lock.owner}.
 *
 * <p>An acquire enters at {@link LockCoordinator}, which keeps a {@link PendingAcquire} for it and
 * may hold it in the {@link AcquireBacklog}. Every other request enters at {@link LockRouter}, where
 * the commands of an acquire go too. The router starts a {@link Call}, and the call sends its
 * attempts through the {@link CommandOutbox}. {@link WaitReclaimer} reclaims waits, {@link Watches}
 * passes on the changes of locks, and {@link LossSubscriptions} notifies holders of lost leases.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A wait costs memory, never a thread. Nothing here blocks or borrows a worker.
 *   <li>The coordinator retries a command until the owner replies or the deadline passes. While an
 *       owner is only slow, it retries no more than a {@link LossProbe}.
 *   <li>A backlog ends no lease. Only a {@link Window} of acquires is in flight, and renewals and
 *       releases pass the rest, by the ordering rule (see the page Architecture).
 *   <li>An acquire fails with {@code timeout} only after an owner has queued it. So a wait, however
 *       short, gets a lock that a try would get.
 *   <li>A caller's response comes from an attempt that was sent after that caller arrived.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.coordinator;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
