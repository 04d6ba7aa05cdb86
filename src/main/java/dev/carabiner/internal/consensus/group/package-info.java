/**
 * The life of a group: how it forms, changes its voters, meets another group, and ends.
 *
 * <p>May use {@code ports}, {@code consensus.voters}, {@code consensus.calls},
 * {@code consensus.seat}, {@code consensus.storage}, {@code consensus.packets},
 * {@code consensus.state}, and buffers and futures of Vert.x.
 *
 * <p>Entry classes: {@link Joining} for a member without a group, {@link LeaderDuties} for the
 * leader, {@link QuorumLossPolicy} for a member without a quorum, and {@link Departure} for one
 * that leaves.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.group;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
