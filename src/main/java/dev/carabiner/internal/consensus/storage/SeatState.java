package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Version;
import io.microraft.model.log.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Raft's persistent state for one seat: current term, vote and log. In a durable member it outlives
 * the {@code Seat}, and a new one resumes from it after a restart or a disk failure.
 */
public final class SeatState {
    private final Packet.Start start;
    private final List<LogEntry> entries = new ArrayList<>();
    private int term;
    private String vote = "";
    private long committed;

    public SeatState(Packet.Start start) {
        this.start = start;
    }

    public Packet.Start start() {
        return start;
    }

    public Generation generation() {
        return start.generation();
    }

    /** Returns the mutable log, not a copy. Its first entry has index 1. */
    public List<LogEntry> entries() {
        return entries;
    }

    public int term() {
        return term;
    }

    /** Returns the candidate that got this seat's vote in the current term; empty if none did. */
    public String vote() {
        return vote;
    }

    /** Returns the index up to which the log is known to be committed. More of it may be. */
    long committed() {
        return committed;
    }

    public void markCommitted(long index) {
        committed = Math.max(committed, index);
    }

    /** Whether this log has the given entry, and a later committed one that served a caller. */
    public boolean hasServedAfter(Version entry) {
        return entry.generation() == generation().number()
                && entries.stream()
                        .limit(committed)
                        .skip(entry.index())
                        .map(later -> (Operation) later.getOperation())
                        .takeWhile(operation -> !(operation instanceof Operation.Seal))
                        .anyMatch(operation -> !operation.isInternal() && !(operation instanceof Operation.NoOp));
    }

    public void setTermAndVote(int newTerm, String newVote) {
        term = newTerm;
        vote = newVote;
    }
}
