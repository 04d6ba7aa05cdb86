/**
 * How a group forms, changes its voters, meets another group, and ends.
 *
 * <p>May use {@code ports}, {@code consensus.leader}, {@code consensus.voters},
 * {@code consensus.calls}, {@code consensus.seat}, {@code consensus.storage},
 * {@code consensus.packets}, {@code consensus.state}, and buffers and futures of Vert.x.
 *
 * <p>Entry classes: {@link GenerationPolicy} decides when a member changes its generation or group.
 * {@link Joining} serves a member without a group, {@link LeaderDuties} the leader,
 * {@link QuorumLossPolicy} a member without a quorum, and {@link Departure} a member that leaves.
 * {@link OutageRecovery} and {@link ForkCheck} limit the harm of journals that were restored.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.group;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
