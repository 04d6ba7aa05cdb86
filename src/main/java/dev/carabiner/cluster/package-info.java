/**
 * The cluster manager for applications that build their own clustered Vert.x:
 * {@link CarabinerClusterManager}.
 *
 * <p>May use {@code client}, {@code config} and {@code hazelcast}, which has the implementation.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.cluster;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
