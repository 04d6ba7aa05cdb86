/**
 * The holder of leases, in a member or in a client: it acquires and renews leases, notices by its
 * own clock when it has lost one, and releases them.
 *
 * <p>May use {@code dev.carabiner}, whose interfaces it implements, {@code values},
 * {@code holder.blocking}, {@code holder.recipes}, {@code holder.scope}, {@code holder.lease},
 * {@code protocol} and Vert.x. The terms and invariants below hold for the packages of the holder
 * together.
 *
 * <p>Entry class: {@link LinkedLocks}, which sends its requests over a {@code LockLink}. Each
 * holder works on one context, in a member on the coordination context, and answers callers on
 * theirs. The application's own code never runs there, because it may block. The classes that
 * decide see Vert.x through {@code HolderContext} only, so that the simulation runs them.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A lease counts from the sending of the request that was answered. The holder takes 1 % off
 *       times that another clock measured, and 20 ms more. So the lease is over here before another
 *       holder can get it.
 *   <li>A request that failed is never a loss. Only this holder's clock, or a service that says so,
 *       ends a lease.
 *   <li>A lease that is over here is never taken up again, whatever arrives later.
 *   <li>If a caller gives up a request, or it may have left something behind, the holder cancels it
 *       until the service has heard of it, or nothing of it can be left.
 *   <li>A lease lasts as long as its holder's work, and no longer. The holder never releases a lease
 *       under work that it knows to be running, and never ends one without completing
 *       {@code lost()} first. It renews no lease and keeps no wait for a caller that it knows to be
 *       gone.
 *   <li>A lease that reached its caller with a minimum hold is never released plainly before that is
 *       over. One that the caller did not get is.
 *   <li>The holder gives back the place of a verticle that runs on one member after that verticle
 *       has stopped, never before.
 * </ul>
 *
 * <p>Glossary: a <b>term</b> is one leadership of an election, numbered by its token; a
 * <b>singleton</b> is a verticle that runs on one member at a time.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
