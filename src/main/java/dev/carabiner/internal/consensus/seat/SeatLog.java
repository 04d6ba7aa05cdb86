package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.consensus.packets.RaftLogEntry;
import dev.carabiner.internal.consensus.packets.Voter;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.storage.JournalRecords;
import dev.carabiner.internal.consensus.storage.SeatState;
import dev.carabiner.internal.consensus.storage.Storage;
import io.microraft.model.log.LogEntry;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.NopRaftStore;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Gives a seat access to its Raft log, and passes changes of term, vote and log to the storage. It
 * is a {@code RaftStore} because MicroRaft exposes its entries to nothing else. A log begins at
 * index 1 and is never compacted: its generation is sealed instead.
 *
 * <p>MicroRaft treats this store as one without a disk. Its own flush would block the event loop,
 * and it acknowledges entries even after a failed flush. Instead, the seat holds back messages and
 * results with {@code afterStored}.
 */
public final class SeatLog extends NopRaftStore {
    /** How many of the last entries are not packed, because they may still be sent or applied. */
    static final int RECENT_LIMIT = 128;

    private final LongSupplier lastApplied;
    private final SeatState state;
    private final Storage storage;
    private final List<LogEntry> entries;

    /** @param lastApplied returns the index of the last entry that was applied */
    public SeatLog(SeatState state, Storage storage, LongSupplier lastApplied) {
        this.state = state;
        this.storage = storage;
        this.entries = state.entries();
        this.lastApplied = lastApplied;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) {
        state.setTermAndVote(term.getTerm(), term.getVotedFor() instanceof Voter voter ? voter.id() : "");
        storage.append(state, out -> JournalRecords.term(out, state.term(), state.vote()));
    }

    @Override
    public void persistLogEntries(List<LogEntry> added) {
        state.markCommitted(lastApplied());
        for (LogEntry entry : added) {
            if (entry.getIndex() != lastIndex() + 1) {
                throw new IllegalStateException(
                        "entry: " + entry.getIndex() + " (expected: " + (lastIndex() + 1) + ")");
            }
            entries.add(entry);
            storage.append(state, out -> JournalRecords.entry(out, entry));
            if (entries.size() > RECENT_LIMIT
                    && entries.get(entries.size() - RECENT_LIMIT - 1) instanceof RaftLogEntry old) {
                old.pack();
            }
        }
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        after(index - 1).clear();
        storage.append(state, out -> JournalRecords.cut(out, index));
    }

    /** Starts to sync all entries. A leader does so in parallel with its followers. */
    void startSync() {
        storage.flush();
    }

    /** Runs a task when term, vote and all entries are synced. */
    void afterStored(Runnable task) {
        storage.afterSyncExcept(0, task);
    }

    /** Runs a task when the entries up to an index are synced. */
    void afterStored(long index, Runnable task) {
        // Each later entry is a later record in the journal, and need not be synced.
        storage.afterSyncExcept(Math.max(0, lastIndex() - index), task);
    }

    long lastIndex() {
        return entries.size();
    }

    long lastApplied() {
        return lastApplied.getAsLong();
    }

    /** Returns the term of an entry; 0 for index 0, which precedes the first entry. */
    int termAt(long index) {
        return index == 0 ? 0 : entries.get((int) index - 1).getTerm();
    }

    /** Returns the entries after an index, as a view that is valid until the log changes. */
    List<LogEntry> after(long index) {
        return entries.subList((int) index, entries.size());
    }

    /** Returns the unapplied entries by index. They may be committed unknown to this seat. */
    NavigableMap<Long, Operation> unapplied() {
        NavigableMap<Long, Operation> unapplied = new TreeMap<>();
        after(lastApplied()).forEach(entry -> unapplied.put(entry.getIndex(), (Operation) entry.getOperation()));
        return unapplied;
    }
}
