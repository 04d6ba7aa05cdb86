package dev.carabiner.internal.consensus;

import io.microraft.model.log.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * What Raft must not forget of a seat: its term, its vote and its log. For a durable member, this
 * outlives the {@link Seat}, and another one continues with it.
 */
final class SeatState {
    private final Packet.Start start;
    private final List<LogEntry> entries = new ArrayList<>();
    private int term;
    private String vote = "";

    SeatState(Packet.Start start) {
        this.start = start;
    }

    Packet.Start start() {
        return start;
    }

    Generation generation() {
        return start.generation();
    }

    /** Returns the log itself, which begins at index 1. */
    List<LogEntry> entries() {
        return entries;
    }

    int term() {
        return term;
    }

    /** Returns the voter that got the vote of the present term; empty if none did. */
    String vote() {
        return vote;
    }

    void voted(int newTerm, String newVote) {
        term = newTerm;
        vote = newVote;
    }
}
