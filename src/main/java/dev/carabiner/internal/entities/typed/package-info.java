/**
 * Runs typed entities on an {@code EntityHost}: in a member, or alone for a test.
 *
 * <p>May use {@code dev.carabiner}, {@code entities}, {@code mapping}, {@code base.timing},
 * {@code protocol}, {@code ports} and Vert.x.
 *
 * <p>Messages and replies are JSON values on their way, so members that only pass them on need
 * none of their classes.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.entities.typed;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
