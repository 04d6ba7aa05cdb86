package dev.carabiner.internal.consensus.packets;

import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What members tell each other for the registers. */
public sealed interface Packet {
    /** From one seat to another of the same generation. */
    record Raft(String group, long generation, RaftMessage message) implements Packet {}

    /** The sender has a seat in this generation, and has not heard its leader for the time-out. */
    record Silence(String group, long generation) implements Packet {}

    /**
     * The latest generation that the sender knows.
     *
     * @param committed whether it has committed an entry; if the sender leads, one of its term
     * @param leader as far as the sender knows it; empty if there is none
     * @param unseated whether the sender should have a seat in it, and has none
     * @param holds whether it has the registers with which the generation began
     * @param hears how many members it hears, itself included
     * @param names of the voters, as far as it knows them: see {@code Namesakes}
     */
    record News(
            Generation generation,
            boolean committed,
            String leader,
            Intent intent,
            boolean unseated,
            boolean holds,
            int hears,
            Map<String, String> names)
            implements Packet {
        public News {
            names = Map.copyOf(names);
        }
    }

    /**
     * The sender was told of a generation that names it, and will never have a seat in that one again.
     *
     * @param reached the latest generation of the group of which this holds
     * @param served whether it had a seat with whose help the group may have served
     */
    record Left(String group, long reached, boolean served) implements Packet {}

    /**
     * The sender has a seat, and proof that its generation can never commit again. It waits for an
     * operator.
     *
     * @param lastTerm of the last entry of its log
     */
    record Lost(String group, long generation, int lastTerm, long lastIndex) implements Packet {}

    /** The sender has resumed from its journal, and asks for the receiver's {@link LogEnd}. */
    record Restarted() implements Packet {}

    /** How far the sender has come: see {@code RestartCheck}. Terms and index are 0 if it has no seat. */
    record LogEnd(String group, long generation, int term, int lastTerm, long lastIndex) implements Packet {
        public Lost asLost() {
            return new Lost(group, generation, lastTerm, lastIndex);
        }
    }

    /** The sender has heard of a generation, and asks for the registers with which it begins. */
    record Ask(String group, long generation) implements Packet {}

    /** The registers with which a generation begins. */
    record Start(Generation generation, String first, Registers registers) implements Packet {}

    /**
     * One of the pieces of a {@link Start} that is too large for one packet.
     *
     * @param digest of all registers; only the last piece has it
     */
    record Piece(Start part, int index, Optional<Long> digest) implements Packet {}

    /** The sender asks for the next piece. */
    record More(Generation generation, int index) implements Packet {}

    /** An operator wants the receiver to begin a new group with what it knows of this one. */
    record BeginAnew(String group) implements Packet {}

    /**
     * The sender knows of no group.
     *
     * @param founds whether it may take part in forming one
     * @param founders the number of addresses at which it expects those that may form one
     * @param others members that it is connected to, for the receiver may not have found them
     * @param left the group that it left last; empty if there is none
     * @param reached the number of the latest generation of that group in which it can have no
     *     seat any more
     */
    record Fresh(boolean founds, int founders, List<String> others, String left, long reached) implements Packet {
        public Fresh {
            others = List.copyOf(others);
        }
    }

    /** The sender takes part in no group but one that the receiver forms. */
    record Promise(long number) implements Packet {}

    /** The sender wants its promise back. */
    record Recall(long number) implements Packet {}

    /** The receiver has its promise back. */
    record Returned(long number) implements Packet {}

    /** The sender forms a group with all that have promised it. */
    record Proposal(long number, String group) implements Packet {}

    /** The sender waits for the begin of this group, and takes part in no other. */
    record Taken(String group) implements Packet {}

    /** The leader asks whether the receiver lives, for it is about to name it as a voter. */
    record Ping(long number) implements Packet {}

    /** The sender lives. */
    record Pong(long number) implements Packet {}

    /** An operation for the leader of a generation. */
    record Call(long id, String group, long generation, Operation operation) implements Packet {}

    record Reply(long id, Answer answer) implements Packet {}
}
