package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The data directory of one simulated process. */
public final class SimDataDirectory implements DirectoryAccess {
    private final SimDisk disk;
    private final SimContext process;
    private final JournalListener listener;
    private final JournalContent found;
    private final String id;
    private @Nullable Future<JournalStorage> storage;

    public SimDataDirectory(SimDisk disk, SimContext process, Random random, JournalListener listener) {
        this.disk = disk;
        this.process = process;
        this.listener = listener;
        this.found = read(disk);
        this.id = found.nextId(random);
    }

    public static JournalContent read(SimDisk disk) {
        return disk.read(JournalFile.NAME).map(JournalContent::read).orElseGet(JournalContent::none);
    }

    /** Returns what the journal had when the process started. */
    public JournalContent found() {
        return found;
    }

    Hello introduce(Hello hello) {
        return hello.withNotice(MemberIds.DIRECTORY, id);
    }

    @Override
    public String voter(String memberName) {
        return VoterIds.durable(id, memberName);
    }

    /** Opens the journal once, so a simulation may do that before it starts the consensus. */
    @Override
    public Future<JournalStorage> start(String memberName, ConsensusEnvironment environment) {
        if (storage == null) {
            JournalHead head = new JournalHead(id, memberName, Map.of(), found.nextNumber(process.wallMillis()));
            storage = JournalStorage.open(disk.openFor(process), head, found, environment.forJournal(), listener);
        }
        return storage;
    }

    @Override
    public Optional<String> failure() {
        return opened().filter(open -> !open.isHealthy()).map(failed -> "a simulated fault");
    }

    @Override
    public Future<Void> close() {
        return opened().map(JournalStorage::close).orElseGet(Future::succeededFuture);
    }

    private Optional<JournalStorage> opened() {
        return Optional.ofNullable(storage).map(Future::result);
    }
}
