/**
 * Locks for callers that work with {@code CompletionStage}s, on an executor of their own. The
 * simulation has one thread, and does not run this package.
 *
 * <p>May use {@code dev.carabiner}, {@code holder.blocking}, {@code holder.scope},
 * {@code holder.lease}, {@code ports} and Vert.x.
 *
 * <p>Entry class: {@link HolderAsyncLocks}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The holder's context never calls the executor, and never completes a caller's stage. So
 *       neither a continuation nor the executor can delay a renewal.
 *   <li>Each grant has one claimant: either the task that gives it to the caller, or the holder,
 *       which releases it. So no lease is renewed for nobody, and none is released under work.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.async;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
