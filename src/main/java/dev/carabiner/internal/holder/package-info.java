/**
 * The holder of leases, in a member or in a client: it acquires, renews and releases leases, and
 * detects by its own clock when a lease has expired.
 *
 * <p>May use {@code dev.carabiner}, whose interfaces it implements, {@code values},
 * {@code holder.async}, {@code holder.blocking}, {@code holder.recipes}, {@code holder.scope},
 * {@code holder.lease}, {@code protocol}, {@code base.trouble} and Vert.x. The terms and invariants
 * below hold for the packages of the holder together.
 *
 * <p>Entry class: {@link HolderLocks}, which sends its requests over a {@code LockLink}. Each
 * holder runs on one context, which in a member is the coordination context. It responds to callers
 * on their own contexts. Application code never runs on the holder's context, because it may block.
 * The classes that make decisions use Vert.x only through {@code HolderContext}, so that the
 * simulation can run them.
 *
 * <p>Invariants, besides those of a single lease in {@code holder.lease}:
 *
 * <ul>
 *   <li>A lease lasts as long as its holder's work, and no longer. The holder never releases a
 *       lease under work that it knows to be running, and never ends a lease without completing
 *       {@code lost()} first. It renews no lease and keeps no wait for a caller that it knows to be
 *       gone.
 *   <li>The holder releases the lease of a singleton only after its verticle has stopped.
 * </ul>
 *
 * <p>A <b>term</b> is one leadership of an election, numbered by its fencing token. A
 * <b>singleton</b> is a verticle that runs in one process at a time. The page Glossary defines the
 * other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
