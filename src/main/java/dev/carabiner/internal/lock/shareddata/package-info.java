/**
 * {@code vertx.sharedData().getLock}, served by the lock service.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code protocol}, {@code ports},
 * {@code base.timing}, {@code vertx}, {@code holder.lease} and Vert.x.
 *
 * <p>Entry classes: {@link QueueingLockProvider} queues callers until the member has joined.
 * {@link SharedDataLocks} acquires their locks, and a {@link SharedDataLock} renews each lock until
 * it is released.
 *
 * <p>The link, and the loops that acquire, renew and release, come from {@code holder.lease}. Unlike
 * a {@link dev.carabiner.Lease}, a lock does not end by its holder's clock: the application could
 * not be notified, and a later renewal may still succeed. As in Vert.x, a lock outlasts its
 * verticle. A wait does not.
 *
 * <p>Invariants: callers are served in order of arrival, and each caller gets a response, even when
 * Vert.x closes.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.shareddata;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
