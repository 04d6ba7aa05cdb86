/**
 * Ties waits and leases to their callers, and to the work that runs under them.
 *
 * <p>May use {@code dev.carabiner}, {@code holder.lease}, {@code base.timing},
 * {@code protocol}, {@code ports} and Vert.x.
 *
 * <p>Entry classes: {@link CallerScopes} cleans up after a verticle that is gone, and after all
 * callers when the locks close. {@link LeasedWork} runs work under leases, and
 * {@link SetAcquisition} acquires several locks in a fixed order.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.scope;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
