package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import io.microraft.model.message.RaftMessage;
import java.time.Duration;
import java.util.List;

/** Sends the messages of a {@link Seat}, and receives its events. */
public interface SeatListener {
    void send(String to, RaftMessage message);

    /** Notifies another voter that this seat has timed out waiting for a leader. */
    void reportNoLeader(String to);

    /** This seat has applied an operation that its member forwarded to the leader. */
    void onResult(long call, OperationResult result);

    /** Whether this seat may vote for a candidate, even itself: see {@code RestartCheck}. */
    boolean mayVoteFor(String voter, Packet.LogEnd candidate);

    /** The generation has committed its first entry. */
    void onFirstCommit();

    /** This seat has become the leader. */
    void onElected();

    /** The seal is applied. The next generation begins with these registers. */
    void onSealed(Operation.Seal seal, Registers registers);

    /** This seat is the leader, and should seal the generation because its log is full. */
    void onLogFull();

    /** Applying an entry has failed, so this seat's registers may differ from the other voters'. */
    void onFailed(Throwable cause);

    /** Returns the round trip to the nearest quorum. */
    default Duration roundTrip() {
        return Duration.ZERO;
    }

    /** Returns the order in which voters should stand for election. */
    default List<String> bestFirst(List<String> voters) {
        return voters;
    }
}
