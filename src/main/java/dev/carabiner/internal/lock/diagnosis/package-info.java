/**
 * Shows an operator who held a lock, which waits are deadlocked, and how long a grace period lasts.
 * This package only observes: no grant depends on it, and it stores nothing in a register.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code lock}, {@code lock.messages},
 * {@code lock.rules}, {@code protocol}, {@code base.binary}, {@code base.text},
 * {@code base.timing}, {@code ports} and Vert.x.
 *
 * <p>Entry class: {@link Diagnosis}. The coordination context owns all state. On an idle member,
 * this package runs no timer and sends no message.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.diagnosis;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
