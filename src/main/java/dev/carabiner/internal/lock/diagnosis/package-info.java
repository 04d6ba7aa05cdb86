/**
 * Tells an operator who held a lock, and who is stuck. It only looks: no grant depends on it, and
 * nothing of it is in a register.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code lock}, {@code lock.messages},
 * {@code lock.rules}, {@code protocol}, {@code base.text}, {@code ports} and Vert.x.
 *
 * <p>Entry class: {@link Diagnosis}. All of it is owned by the coordination context. An idle member has
 * no timer here, and sends nothing.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.diagnosis;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
