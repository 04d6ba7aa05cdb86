package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import io.microraft.model.message.RaftMessage;

/** What a {@link Seat} needs from its member. */
public interface SeatListener {
    void send(String to, RaftMessage message);

    /** Tells another voter that this seat hears no leader. */
    void tellSilence(String to);

    /** An operation that this member sent to the leader has ended with this answer. */
    void answered(long call, Answer answer);

    /** Whether this seat may help a voter to lead, perhaps itself, whose log ends there. */
    boolean mayVoteFor(String voter, Packet.LogEnd candidate);

    /** The generation has committed its first entry. */
    void committed();

    /** This seat has become the leader. */
    void leads();

    /** The generation is sealed, and this is what the next one begins with. */
    void sealed(Operation.Seal seal, Registers registers);

    /** This seat leads, and its log should end. */
    void full();

    /** The registers of this seat cannot be trusted any more. */
    void failed(Throwable cause);
}
