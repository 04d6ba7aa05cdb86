/**
 * Which voter should lead, and when the leader gives way.
 *
 * <p>May use {@code base.timing}, {@code ports}, {@code consensus.voters}, {@code consensus.calls},
 * {@code consensus.seat}, {@code consensus.storage}, {@code consensus.packets},
 * {@code consensus.state}, and futures of Vert.x.
 *
 * <p>Entry classes: {@link Contenders} knows how fit each voter is to lead, and {@link LeaderChanges}
 * moves the lead. A change takes three steps:
 *
 * <ol>
 *   <li><b>Measure.</b> {@link OwnHealth} and {@link CompilerLoad} watch this member.
 *       {@link SlowVoters}, {@link RoundTrips} and {@link Advantages} keep what the others report,
 *       and {@link Succession} ranks them.
 *   <li><b>Decide.</b> {@link LeaderRules#decide} takes these facts as an {@link Occasion}, and says
 *       whether the leader stays, steps down or hands over, and why.
 *   <li><b>Act.</b> {@link LeaderChanges} ends the leader's term, or proposes a seal.
 * </ol>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The rules read no clock and change no state.
 *   <li>Only a Raft election makes a leader. So a wrong decision costs time, but never a commit.
 * </ul>
 *
 * <p>A member is <b>starved</b> if it lacks processor time. Its <b>reach</b> is the number of
 * members that are reachable for it.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.leader;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
