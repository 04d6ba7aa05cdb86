/**
 * {@code vertx.sharedData().getLock}, served by the lock service.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code protocol}, {@code ports},
 * {@code base.timing}, {@code vertx}, {@code holder.lease} and Vert.x.
 *
 * <p>Entry classes: {@link QueueingLockProvider} keeps callers in line until the member has joined;
 * {@link SharedDataLocks} asks for their locks; {@link SharedDataLock} keeps each of them until it
 * is released.
 *
 * <p>The link, and the loops that renew and release a lock, are those of {@code holder}. Unlike a
 * {@link dev.carabiner.Lease}, a lock does not end by the clock of its holder: the application would
 * not hear of it, and a later renewal may still keep the lock. As in Vert.x, it outlasts its verticle;
 * a wait does not.
 *
 * <p>Invariants: callers are served in the order in which they came, and every one of them is
 * answered, also when Vert.x closes.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.shareddata;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
