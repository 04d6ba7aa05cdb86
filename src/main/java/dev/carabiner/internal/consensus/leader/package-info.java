/**
 * Which voter should lead, and when the leader gives way.
 *
 * <p>May use {@code ports}, {@code consensus.voters}, {@code consensus.calls},
 * {@code consensus.seat}, {@code consensus.storage}, {@code consensus.packets},
 * {@code consensus.state}, and futures of Vert.x.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.leader;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
