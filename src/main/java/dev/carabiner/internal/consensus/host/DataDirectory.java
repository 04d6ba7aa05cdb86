package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.internal.ports.JournalStats;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.Buffers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The data directory of this member, from taking its file lock until the member stops. */
public final class DataDirectory implements DirectoryAccess {
    private static final Logger LOG = System.getLogger(DataDirectory.class.getName());

    /** Several times the largest journal that a member writes, and small enough for an array. */
    private static final long JOURNAL_BYTES_LIMIT = 2_000_000_000;

    /** The JDK keeps a native buffer for the thread, as large as its largest read. */
    private static final int READ_BYTES_LIMIT = 1 << 20;

    private static final long CLOSE_TIMEOUT_SECONDS = 2;
    private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(1);

    private final Path path;
    private final DirectoryLock lock;
    private final Map<String, String> settings;
    private final String id;
    private final Optional<String> name;
    private final boolean resumes;
    private final JournalMonitor monitor;

    // Owned by the coordination context, once start() is called.
    private JournalContent found;
    private boolean closed;
    private Optional<FileDisk> disk = Optional.empty();
    private Optional<JournalStorage> storage = Optional.empty();

    private DataDirectory(Path path, DirectoryLock lock, Map<String, String> settings, JournalContent found) {
        this.path = path;
        this.lock = lock;
        this.settings = settings;
        this.found = found;
        this.id = found.nextId(new SecureRandom());
        this.name = found.head().map(JournalHead::name);
        this.resumes = found.damage().isEmpty() && found.generation().isPresent();
        this.monitor = new JournalMonitor(path);
    }

    /**
     * Creates the directory if needed, locks it, and only reads its journal, all on a worker.
     *
     * @return empty if {@code data.dir} is not set; else may fail with one line for the operator
     */
    public static Future<Optional<DataDirectory>> open(Vertx vertx, String clusterName, ParsedOptions options) {
        return options.dataDir()
                .map(path -> vertx.executeBlocking(
                        () -> Optional.of(open(path.toAbsolutePath(), clusterName, options)), false))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private static DataDirectory open(Path path, String clusterName, ParsedOptions options) {
        Map<String, String> settings = Map.of(
                "cluster.name", clusterName,
                "locks.shards", Integer.toString(options.locks().shards()),
                "ring.hash", options.ring().hash(),
                "ring.virtualNodes", Integer.toString(options.ring().virtualNodes()));
        try {
            createIfMissing(path);
            DirectoryLock lock = DirectoryLock.take(path, DirectoryLock.OF_MEMBER)
                    .orElseThrow(() -> refusal(path, "is in use by another member (expected: one directory for each)"));
            try {
                JournalContent found = read(path);
                found.refusal(options.name(), settings)
                        .or(() ->
                                options.cluster().voters() > 1 ? Optional.empty() : refusalWithOneVoter(found, options))
                        .ifPresent(reason -> {
                            throw refusal(path, reason);
                        });
                return new DataDirectory(path, lock, settings, found);
            } catch (IOException | RuntimeException | Error failure) {
                lock.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw unusable(path, failure);
        } catch (IllegalArgumentException unknown) {
            throw refusal(path, "has a journal that this release cannot read: " + unknown.getMessage());
        }
    }

    private static Optional<String> refusalWithOneVoter(JournalContent found, ParsedOptions options) {
        if (!options.cluster().vote()) {
            // It would resume its seat, which is a majority, and serve beside the only voter.
            return Optional.of("has the state of a voter, but cluster.vote is false (expected: no data.dir beside the"
                            + " only voter)")
                    .filter(refusal -> found.hasSeat());
        }
        if (found.damage().isPresent()) {
            return Optional.of("has a damaged journal: " + found.damage().get() + " (expected: an intact one, because"
                    + " no other voter has the state. To start without leases and counters, wait for the longest ttl,"
                    + " and move the file journal away)");
        }
        // A graceful stop leaves one voter with the latest state, but perhaps another member.
        Optional<List<String>> alone = found.head().map(head -> List.of(head.voter()));
        return found.generation()
                .filter(stored -> !Optional.of(stored.voters()).equals(alone))
                .map(stored -> "belongs to a cluster with other voters (expected: cluster.raft: 3, or as many as there"
                        + " were, on all members)" + UpgradeStep.AUTO);
    }

    /**
     * Creates a directory if needed, and reserves it for this process among those that ask in this
     * way. Its member still has to {@link #open} it. Blocks.
     *
     * @return empty if another process has reserved it
     */
    public static Optional<Closeable> claim(Path path) throws IOException {
        createIfMissing(path);
        return DirectoryLock.take(path, DirectoryLock.OF_PROCESS).map(Closeable.class::cast);
    }

    /** Creates a directory and its parents, which only this user can read. Blocks. */
    public static void createIfMissing(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return;
        }
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw new FileSystemException(
                    path.toString(),
                    null,
                    "a symbolic link to " + Files.readSymbolicLink(path)
                            + ", which does not exist; create or mount that");
        }
        Path parent = path.getParent();
        if (parent == null || (Files.exists(path) && !Files.isDirectory(path))) {
            throw new FileSystemException(path.toString(), null, "Not a directory");
        }
        createIfMissing(parent);
        Files.createDirectories(path, FileDisk.permitting(path, "rwx------"));
        FileDisk.syncEntries(parent);
    }

    /**
     * Reads the journal of a directory, whoever has locked it. Blocks, and changes nothing.
     *
     * @return {@link JournalContent#none} if there is no journal
     * @throws IllegalArgumentException if a later release has written it
     */
    public static JournalContent read(Path directory) throws IOException {
        Path journal = directory.resolve(JournalFile.NAME);
        // A link that leads nowhere would look like no state, and each rewrite replaces one that works.
        if (Files.isSymbolicLink(journal)) {
            throw new FileSystemException(
                    journal.toString(),
                    null,
                    "a symbolic link to " + Files.readSymbolicLink(journal) + "; move that file here, or set data.dir"
                            + " to the directory that has it");
        }
        return readFile(journal);
    }

    /** Like {@link #read}, for a journal file of any name. */
    public static JournalContent readFile(Path journal) throws IOException {
        try (FileChannel file = FileChannel.open(journal)) {
            long size = file.size();
            if (size > JOURNAL_BYTES_LIMIT) {
                throw new IllegalArgumentException(
                        "size: " + size + " bytes (expected: at most " + JOURNAL_BYTES_LIMIT + ")");
            }
            byte[] bytes = new byte[(int) size];
            int length = 0;
            for (int read = 0; read >= 0 && length < size; length += Math.max(0, read)) {
                read = file.read(ByteBuffer.wrap(bytes, length, Math.min(READ_BYTES_LIMIT, bytes.length - length)));
            }
            return JournalContent.read(Buffers.wrap(bytes, length));
        } catch (NoSuchFileException none) {
            return JournalContent.none();
        }
    }

    private static IllegalStateException refusal(Path path, String reason) {
        return new IllegalStateException("data.dir: " + path + " " + reason);
    }

    private static IllegalStateException unusable(Path path, Throwable failure) {
        return refusal(
                path,
                "cannot be used: " + describe(failure)
                        + " (expected: a directory that this user can read and write, with free space)");
    }

    /** Describes a failure, with the operating system's message if there is one. */
    public static String describe(Throwable failure) {
        if (failure instanceof AccessDeniedException denied) {
            return denied.getFile() + ": Permission denied";
        }
        boolean explained = failure instanceof FileSystemException refused
                ? refused.getReason() != null
                : failure instanceof IOException && failure.getMessage() != null;
        return explained ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    /** Returns the name of the member that has used this directory before. */
    public Optional<String> name() {
        return name;
    }

    /** Returns the id of this directory, which lasts as long as its journal. */
    public String id() {
        return id;
    }

    /** Returns the hello with a notice of this directory's id. */
    public Hello introduce(Hello hello) {
        return hello.withNotice(MemberIds.DIRECTORY, id);
    }

    @Override
    public String voter(String memberName) {
        return VoterIds.durable(id, memberName);
    }

    JournalStats stats() {
        return monitor.stats();
    }

    @Override
    public Future<JournalStorage> start(String memberName, ConsensusEnvironment environment) {
        JournalContent content = found;
        found = JournalContent.none(); // Otherwise the initial registers would stay in memory.
        FileDisk files = new FileDisk(path, lock, task -> {
            environment.timers().after(Duration.ZERO, task);
        });
        disk = Optional.of(files);
        JournalHead head = new JournalHead(
                id,
                memberName,
                settings,
                content.nextNumber(environment.ticker().wallMillis()));
        return JournalStorage.open(files, head, content, environment.forJournal(), monitor)
                .recover(failure -> Future.failedFuture(unusable(path, failure)))
                .onSuccess(opened -> {
                    storage = Optional.of(opened);
                    logContent(content);
                    verifyLater(environment.timers());
                });
    }

    private void verifyLater(Timers timers) {
        timers.within(VERIFY_INTERVAL, () -> {
            if (!closed) {
                verify(storage.orElseThrow()).onComplete(done -> verifyLater(timers));
            }
        });
    }

    /** Rewrites the journal if it was deleted or replaced. A failed rewrite is a disk failure. */
    private Future<Void> verify(JournalStorage open) {
        return disk.orElseThrow().verify().recover(cause -> {
            if (open.isHealthy() && cause instanceof DirectoryLock.Tampered) {
                LOG.log(
                        Level.WARNING,
                        "data.dir: writing the journal in {0} again from memory: {1}",
                        path,
                        describe(cause));
                open.rewrite();
            }
            return Future.succeededFuture();
        });
    }

    @Override
    public Optional<String> failure() {
        return monitor.failure();
    }

    private void logContent(JournalContent content) {
        if (content.damage().isPresent()) {
            LOG.log(
                    Level.ERROR,
                    "data.dir: the journal in {0} is damaged: {1}. It is kept as {2}, and this member starts with an"
                            + " empty one. Check the disk",
                    path,
                    content.damage().get(),
                    JournalFile.DAMAGED_NAME);
        } else {
            LOG.log(
                    Level.INFO,
                    "data.dir: {0} {1}",
                    path,
                    content.hasSeat()
                            ? "has the state of a voter; resuming with it"
                            : content.hasCopy()
                                    ? "has a copy of the state, and says which member has the latest"
                                    : resumes ? "says which members have the state" : "has no state yet");
        }
    }

    /** Releases the file lock of a directory that was never started. */
    public void abandon() {
        try {
            lock.close();
        } catch (IOException failure) {
            LOG.log(Level.DEBUG, "data.dir: closing the lock has failed", failure);
        }
    }

    /** Ends within seconds. If the disk hangs, the file lock stays until it responds. */
    @Override
    public Future<Void> close() {
        FileDisk files = disk.orElseThrow();
        closed = true;
        return storage.map(open -> verify(open).compose(there -> open.close()))
                .orElseGet(Future::succeededFuture)
                .timeout(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .transform(written -> files.close().timeout(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
}
