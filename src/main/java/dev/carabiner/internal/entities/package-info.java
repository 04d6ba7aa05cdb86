/**
 * Keeps one live instance for each key, on the member that holds the lease of the key's partition.
 *
 * <p>May use {@code dev.carabiner}, {@code ring}, {@code protocol}, {@code base.timing},
 * {@code base.trouble}, {@code ports} and Vert.x.
 *
 * <p>Entry classes: {@link EntityHost} runs the instances, and {@link EntitySender} finds them. Each
 * belongs to one context. The package {@code entities.messaging} carries their messages.
 *
 * <p>A host gives a partition a new <i>opening</i>, a number, whenever it begins to take messages for it.
 * Senders ask the members for their openings, and each message names one.
 *
 * <p>A <i>step</i> is one load, handler, timer or close of an instance. A message from outside has the
 * <i>depth</i> 0, and one that a step sends is one deeper than those that wait for the step.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A key is loaded only after its old instance has ended, or the lease of that one was lost.
 *   <li>The lease is checked before a load, before a message is handled, and before its reply leaves.
 *   <li>An opening that has ended never takes a message again.
 *   <li>A message is sent again only if it was certainly not delivered, and no later one of its
 *       sender and key may have been.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.entities;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
