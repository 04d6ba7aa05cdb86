/**
 * One lease at its holder, from the acquire through its renewals to its release or loss.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code base.timing}, {@code protocol},
 * {@code vertx}, {@code ports} and Vert.x.
 *
 * <p>Entry classes: an {@link Acquisition} sends over a {@link LockLink}, and ends with a
 * {@link LinkedLease}. {@link HolderFlow} and {@link RetriedRelease} also serve the locks of
 * {@code getLock}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.lease;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
