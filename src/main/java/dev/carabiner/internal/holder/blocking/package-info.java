/**
 * Locks for threads that block. The simulation has one thread, and does not run this package.
 *
 * <p>May use {@code dev.carabiner}, {@code holder.scope}, {@code holder.lease},
 * {@code base.trouble}, {@code vertx} and Vert.x.
 *
 * <p>Entry class: {@link HolderBlockingLocks}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.blocking;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
