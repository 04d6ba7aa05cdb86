/**
 * The operations that a member offers, the same behind every gateway.
 *
 * <p>May use {@code entities.messaging}, {@code lock.diagnosis}, {@code lock.documents},
 * {@code values}, {@code dev.carabiner}, {@code ring}, {@code lock.rules}, {@code protocol},
 * {@code access}, {@code base.timing}, {@code base.trace}, {@code hotkeys}, {@code vertx},
 * {@code ports}, {@code lock}, {@code lock.coordinator}, {@code lock.service},
 * {@code holder.lease}, {@code keyed} and Vert.x.
 *
 * <p>Entry classes: {@link Operations} and {@link Session}, which gateways see. A request goes from
 * its {@link MemberSession} to {@link MemberOperations}, which paces it in the {@link RequestPacer},
 * authorizes it and dispatches it. From {@link SessionLeases}, an acquire goes straight to the
 * coordinator, and a renewal or release goes through {@link LockOperations}. Holders in the
 * member's own process need no session: a {@link CoordinatorLink} takes them to
 * {@link SessionLeases}. A read goes through {@link LockReads}, which paces it by its size.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>{@link MemberOperations} authorizes each request, so that no gateway can omit the check.
 *   <li>Each request ends with a result or an {@code OperationFailure}. Anything else is a bug: the
 *       member logs it, and responds with {@code internal}.
 *   <li>Until the member has joined, each request fails with {@code unavailable}, except those that
 *       recover from a lost quorum ({@link JoiningOperations}).
 *   <li>A session returns no grant or count from registers with another cluster id before it counts
 *       as outdated ({@link IdentifiedOperations}).
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.operations;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
