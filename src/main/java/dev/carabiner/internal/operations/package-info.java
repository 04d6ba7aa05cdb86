/**
 * The operations that a member offers, the same behind every gateway.
 *
 * <p>May use {@code lock.diagnosis}, {@code lock.documents}, {@code values}, {@code dev.carabiner},
 * {@code ring}, {@code lock.rules}, {@code protocol}, {@code access}, {@code base.timing},
 * {@code base.trace}, {@code hotkeys}, {@code vertx}, {@code ports}, {@code lock},
 * {@code lock.coordinator}, {@code lock.service}, {@code holder.lease}, {@code keyed} and Vert.x.
 *
 * <p>Entry classes: {@link Operations} and {@link Session}, which gateways see.
 * {@link MemberOperations} is the table behind them. Holders in the member's own process need no
 * session: they use a {@link CoordinatorLink}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The table asks {@code access} before it carries out an operation, so that no gateway can
 *       forget to.
 *   <li>Each call ends with a result or an {@code OperationFailure}. Anything else is a bug: the
 *       member logs it, and answers the caller {@code internal}.
 *   <li>Until the member has joined, it answers each call {@code unavailable}, except
 *       those that recover from a lost quorum ({@link JoiningOperations}).
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.operations;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
