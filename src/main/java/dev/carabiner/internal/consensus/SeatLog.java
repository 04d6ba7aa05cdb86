package dev.carabiner.internal.consensus;

import io.microraft.model.log.LogEntry;
import io.microraft.persistence.NopRaftStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Shows the log of a seat. MicroRaft tells its entries to its store, and to nothing else. A log
 * begins at index 1 and is never compacted, because its generation ends instead.
 */
final class SeatLog extends NopRaftStore {
    /** How many of the last entries are not packed, because they may still be sent or applied. */
    static final int RECENT_LIMIT = 128;

    private final LongSupplier lastApplied;
    private final List<LogEntry> entries = new ArrayList<>();

    /** @param lastApplied returns the index of the last entry that was applied */
    SeatLog(LongSupplier lastApplied) {
        this.lastApplied = lastApplied;
    }

    @Override
    public void persistLogEntries(List<LogEntry> added) {
        for (LogEntry entry : added) {
            if (entry.getIndex() != lastIndex() + 1) {
                throw new IllegalStateException(
                        "entry: " + entry.getIndex() + " (expected: " + (lastIndex() + 1) + ")");
            }
            entries.add(entry);
            if (entries.size() > RECENT_LIMIT
                    && entries.get(entries.size() - RECENT_LIMIT - 1) instanceof SeatEntry old) {
                old.pack();
            }
        }
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        after(index - 1).clear();
    }

    /** Whether an entry that is not applied ends the generation. */
    boolean hasSeal() {
        return hasSeal(after(lastApplied()));
    }

    static boolean hasSeal(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            if (entry.getOperation() instanceof Operation.Seal) {
                return true;
            }
        }
        return false;
    }

    long lastIndex() {
        return entries.size();
    }

    long lastApplied() {
        return lastApplied.getAsLong();
    }

    /** Returns the term of an entry; 0 for index 0, which stands before the first entry. */
    int termAt(long index) {
        return index == 0 ? 0 : entries.get((int) index - 1).getTerm();
    }

    /** Returns the entries behind an index, as a view that is valid until the log changes. */
    List<LogEntry> after(long index) {
        return entries.subList((int) index, entries.size());
    }

    /**
     * Returns the entries that are not applied, by their index. A majority may have committed them
     * without the knowledge of this seat.
     */
    NavigableMap<Long, Operation> unapplied() {
        NavigableMap<Long, Operation> unapplied = new TreeMap<>();
        after(lastApplied()).forEach(entry -> unapplied.put(entry.getIndex(), (Operation) entry.getOperation()));
        return unapplied;
    }
}
