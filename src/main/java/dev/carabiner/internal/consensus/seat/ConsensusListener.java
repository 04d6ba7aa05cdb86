package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Version;

/** Sees what the members of a group do, for tests that compare them. */
public interface ConsensusListener {
    /** Sees nothing. */
    ConsensusListener NONE = new ConsensusListener() {};

    /**
     * A member has reached a generation.
     *
     * @param registers equal to those of another member if their values are
     */
    default void begins(String member, Generation generation, Object registers) {}

    default void leads(String member, Generation generation, int term) {}

    /** A member is about to leave its group, in which it has reached this generation. */
    default void leaves(String member, Generation generation) {}

    /** A member has applied an entry of the log. If this throws, the entry counts as failed. */
    default void applied(String member, Version at, Operation operation, Answer answer) {}
}
