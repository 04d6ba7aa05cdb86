package dev.carabiner.sim;

import dev.carabiner.internal.consensus.host.SimDataDirectory;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;

/**
 * The journal of one process. Decides when an entry that the process has applied is committed. Among
 * several voters it is so already. A single voter applies it first, and may lose it until it is synced.
 */
final class SimJournal implements JournalListener {
    private final SimDisk disk;
    private final SimLedger ledger;
    private final String name;
    private final SimDataDirectory directory;
    private final Future<JournalStorage> opened;
    private final Deque<Unsynced> unsynced = new ArrayDeque<>();
    private boolean sound = true;

    private record Unsynced(Version at, Runnable commit) {}

    /** Reads the directory and begins to write it anew, as production does. Call this on the process. */
    SimJournal(String name, SimContext process, SimDisk disk, SimLedger ledger, Random random) {
        this.disk = disk;
        this.ledger = ledger;
        this.name = name;
        this.directory = new SimDataDirectory(disk, process, random, this);
        ledger.found(name, directory.found());
        ConsensusEnvironment environment = new ConsensusEnvironment(process, process, random, SimGroup.LOG_LIMITS);
        this.opened = directory.start(name, environment);
    }

    Future<JournalStorage> opened() {
        return opened;
    }

    SimDataDirectory directory() {
        return directory;
    }

    boolean isSound() {
        return sound && opened.succeeded();
    }

    void beginsAnew(Generation generation) {
        ledger.beginsAnew(generation);
    }

    void begins(Generation generation) {
        ledger.begins(generation);
    }

    /** The process has applied an entry. Runs {@code commit} when no loss of power may undo that. */
    void applied(Version at, Operation operation, OperationResult answer, Runnable commit) {
        Runnable both = () -> {
            ledger.committed(at, operation, answer);
            commit.run();
        };
        if (ledger.hasSingleVoter(at)) {
            unsynced.add(new Unsynced(at, both));
            commitSynced();
        } else {
            both.run();
        }
    }

    @Override
    public void synced(long nanos, long fileBytes) {
        commitSynced();
    }

    /** Looks at the disk itself, because the word of the storage is what is tested. */
    private void commitSynced() {
        if (unsynced.isEmpty()) {
            return;
        }
        JournalContent kept =
                disk.readSynced(JournalFile.NAME).map(JournalContent::read).orElseGet(JournalContent::none);
        long generation = kept.generation().map(Generation::number).orElse(0L);
        while (!unsynced.isEmpty()) {
            Version at = unsynced.element().at();
            if (at.generation() > generation || (at.generation() == generation && at.index() > kept.entries())) {
                return;
            }
            unsynced.remove().commit().run();
        }
    }

    /** Whether the process has applied an entry that it may still lose. */
    boolean hasUnsynced() {
        return !unsynced.isEmpty();
    }

    @Override
    public void failed(Throwable cause) {
        sound = false;
        ledger.failed(name, cause, cause instanceof IOException || cause instanceof OutOfMemoryError);
    }

    @Override
    public void recovered() {
        sound = true;
        ledger.recovered(name);
    }
}
