/**
 * What a member knows of the others, and which of them should vote.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code consensus.storage},
 * {@code consensus.packets} and {@code consensus.state}.
 *
 * <p>Entry classes: {@link OtherMembers} knows which members are reachable and which have ended.
 * {@link VoterSelection} chooses the voters for a {@link VoterPlan}, and {@link Promotion} then
 * applies their priorities. None of them changes the group.
 *
 * <p>A member is <b>reachable</b> if it has announced itself within the last second, and otherwise
 * <b>away</b>. A <b>founder</b> is a member at one of the addresses that may form a group.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.voters;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
