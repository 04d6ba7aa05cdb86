/**
 * One lease at its holder, from the acquire through its renewals to its release or loss.
 *
 * <p>May use {@code base.log}, {@code dev.carabiner}, {@code values}, {@code base.timing}, {@code protocol},
 * {@code vertx}, {@code ports} and Vert.x.
 *
 * <p>Entry classes: an {@link Acquisition} sends over a {@link LockLink}, and ends with a
 * {@link HolderLease}. {@link HolderFlow} and {@link RetriedRelease} also serve the locks of
 * {@code getLock}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A lease counts from the sending of the request that succeeded. The holder subtracts 1 %
 *       from durations that another clock measured, and a further 20 ms. So the lease ends at this
 *       holder before another holder can get the lock.
 *   <li>A failed request alone never loses a lease. A lease is lost only when it expires by this
 *       holder's clock, or when the service reports the loss.
 *   <li>While no lock request is served, an acquire fails at most 5 s after its wait
 *       ({@link OverdueAcquires}).
 *   <li>The holder never resumes a lease that it has ended, even if a late response arrives.
 *   <li>The holder cancels an acquire that its caller has given up, or that may have left a wait or
 *       lease behind. It retries until the service responds, or until neither can still exist.
 *   <li>Once a lease has reached its caller, every release respects its minimum hold. A lease that
 *       never reached its caller is released without the minimum hold.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.lease;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
