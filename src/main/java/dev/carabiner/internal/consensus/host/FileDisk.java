package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.journal.Disk;
import dev.carabiner.internal.vertx.Buffers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A real directory. A thread of its own does all I/O, so no event loop or worker blocks. */
final class FileDisk implements Disk {
    private static final System.Logger LOG = System.getLogger(FileDisk.class.getName());

    /** The size from which a file is preallocated with zeros. A smaller one is rarely written. */
    private static final int PREALLOCATE_FROM_BYTES = 64 << 10;

    private static final int PREALLOCATED_BYTES_LIMIT = 256 << 10;

    private final Path directory;
    private final DirectoryLock lock;
    private final Executor completions;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "carabiner-journal");
        thread.setDaemon(true);
        return thread;
    });

    /** When the writer began its present step. */
    private volatile OptionalLong beganNanos = OptionalLong.empty();

    // Owned by the writer.
    private @Nullable FileChannel file;
    private Optional<FileChangeDetector> written = Optional.empty();
    private long writtenBytes;
    private long fileBytes;

    private interface Step {
        void run() throws IOException;
    }

    /** @param completions runs the completion of each operation */
    FileDisk(Path directory, DirectoryLock lock, Executor completions) {
        this.lock = lock;
        this.directory = directory;
        this.completions = completions;
    }

    /** Returns the attributes that set the permissions of a new file; none without POSIX. */
    static FileAttribute<?>[] permitting(Path place, String permissions) {
        return isPosix(place)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix(Path place) {
        return place.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Syncs the entries of a directory, and blocks. Windows cannot open a directory for that. */
    static void syncEntries(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
                names.force(true);
            }
        }
    }

    @Override
    public Future<Void> create(String name) {
        return run(() -> {
            lock.confirm();
            closeFile();
            Path path = directory.resolve(name);
            Files.deleteIfExists(path);
            writtenBytes = 0;
            fileBytes = 0;
            file = FileChannel.open(
                    path,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    permitting(path, "rw-------"));
            written = Optional.of(new FileChangeDetector(path));
        });
    }

    @Override
    public Future<Void> append(Buffer bytes) {
        ByteBuffer rest = Buffers.view(bytes);
        return run(() -> {
            FileChannel open = file;
            if (open == null) {
                throw new IOException("no file is open");
            }
            int length = rest.remaining();
            written.ifPresent(known -> known.wrote(writtenBytes, rest));
            writtenBytes = write(open, rest, writtenBytes);
            int room = (int) Math.min(writtenBytes / 8, PREALLOCATED_BYTES_LIMIT);
            // Preallocate: a sync that changes the size also writes the inode, and takes 50%
            // longer.
            if (writtenBytes > fileBytes && writtenBytes >= PREALLOCATE_FROM_BYTES && length < room) {
                fileBytes = write(open, ByteBuffer.allocate(room), writtenBytes);
            }
            open.force(false);
        });
    }

    @Override
    public Future<Void> rename(String from, String to) {
        return run(() -> {
            Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
            if (written.isPresent()) {
                written.get().renamed(directory.resolve(from), directory.resolve(to));
            }
        });
    }

    @Override
    public Future<Void> syncDirectory() {
        return run(() -> syncEntries(directory));
    }

    @Override
    public Future<Void> delete(String name) {
        return run(() -> {
            closeFile(); // A deleted file occupies its space while it is open.
            lock.confirm();
            Files.deleteIfExists(directory.resolve(name));
        });
    }

    @Override
    public Duration busyFor() {
        OptionalLong began = beganNanos;
        return began.isEmpty() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - began.getAsLong());
    }

    /** Fails if the open file was deleted or replaced, or this member has lost the directory. */
    Future<Void> verify() {
        return run(() -> {
            lock.confirm();
            if (written.isPresent() && !written.get().isIntact()) {
                throw new DirectoryLock.Tampered("it was deleted or replaced");
            }
        });
    }

    /** Closes the file and then the lock, after the operation in flight. Later operations fail. */
    Future<Void> close() {
        Future<Void> closed = run(() -> {
            try (lock) {
                closeFile();
            }
        });
        writer.shutdown();
        return closed;
    }

    /** Returns the position after the written bytes. */
    private static long write(FileChannel open, ByteBuffer bytes, long position) throws IOException {
        long end = position;
        while (bytes.hasRemaining()) {
            end += open.write(bytes, end);
        }
        return end;
    }

    private void closeFile() throws IOException {
        FileChannel open = file;
        file = null;
        written = Optional.empty();
        if (open != null) {
            open.close();
        }
    }

    private Future<Void> run(Step step) {
        Promise<Void> done = Promise.promise();
        try {
            writer.execute(() -> {
                try {
                    beganNanos = OptionalLong.of(System.nanoTime());
                    step.run();
                } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                    complete(() -> done.fail(failure));
                    return;
                } finally {
                    beganNanos = OptionalLong.empty();
                }
                complete(done::complete);
            });
        } catch (RejectedExecutionException closed) {
            done.fail(closed);
        }
        return done.future();
    }

    private void complete(Runnable completion) {
        try {
            completions.execute(completion);
        } catch (RejectedExecutionException closed) {
            LOG.log(System.Logger.Level.DEBUG, "data.dir: an operation has outlasted Vert.x", closed);
        }
    }
}
