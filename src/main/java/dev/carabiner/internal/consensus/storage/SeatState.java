package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Generation;
import io.microraft.model.log.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * What Raft must not forget of a seat: its term, its vote and its log. For a durable member, this
 * outlives the {@code Seat}, and another one continues with it.
 */
public final class SeatState {
    private final Packet.Start start;
    private final List<LogEntry> entries = new ArrayList<>();
    private int term;
    private String vote = "";

    public SeatState(Packet.Start start) {
        this.start = start;
    }

    public Packet.Start start() {
        return start;
    }

    public Generation generation() {
        return start.generation();
    }

    /** Returns the log itself, which begins at index 1. */
    public List<LogEntry> entries() {
        return entries;
    }

    public int term() {
        return term;
    }

    /** Returns the voter that got the vote of the present term; empty if none did. */
    public String vote() {
        return vote;
    }

    public void voted(int newTerm, String newVote) {
        term = newTerm;
        vote = newVote;
    }
}
