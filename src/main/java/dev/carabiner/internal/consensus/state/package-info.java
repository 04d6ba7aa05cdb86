/**
 * The replicated state, and the operations that change it.
 *
 * <p>May use {@code base.binary} and buffers of Vert.x.
 *
 * <p>Entry classes: {@link Registers}, {@link Operation} and {@link Generation}.
 *
 * <p>Invariant: the same operations in the same order give every voter the same state.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.state;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
