package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;

/** Observes the consensus of a member. Tests use it to compare the members of a group. */
public interface ConsensusListener {
    ConsensusListener NONE = new ConsensusListener() {};

    /**
     * A member has reached a generation, and has the registers with which it begins.
     *
     * @param registers equal to those of another member if their values are equal
     */
    default void onGeneration(String member, Generation generation, Object registers) {}

    default void onElected(String member, Generation generation, int term) {}

    /** A member is about to leave its group, in which it has reached this generation. */
    default void onLeave(String member, Generation generation) {}

    /** A member drops its state of this generation, because its group went on from an older one. */
    default void onFork(String member, Generation lost) {}

    /** A member has applied a log entry. If this method throws, the state machine fails. */
    default void onApplied(String member, Version at, Operation operation, OperationResult result) {}
}
