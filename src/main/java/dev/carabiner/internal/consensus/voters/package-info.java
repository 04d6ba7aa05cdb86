/**
 * What a member knows of the others, and which of them should vote and lead.
 *
 * <p>May use {@code base.binary}, {@code consensus.storage}, {@code consensus.packets} and
 * {@code consensus.state}.
 *
 * <p>Entry classes: {@link OtherMembers} knows who is here and who has ended.
 * {@link VoterSelection} chooses the voters that a {@link VoterPlan} asks for. Neither changes the
 * group.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.voters;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
