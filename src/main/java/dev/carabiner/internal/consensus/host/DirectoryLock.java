package dev.carabiner.internal.consensus.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The exclusive lock on the file {@code lock} of a data directory. It ends with the process at the latest. */
final class DirectoryLock implements Closeable {
    /**
     * The files that this process has locked. POSIX ends a lock when the process closes any channel to its
     * file, so a second member of this process must not even open it.
     */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel file;

    private DirectoryLock(Path path, FileChannel file) {
        this.path = path;
        this.file = file;
    }

    /** Takes the lock; empty if another member has it. */
    static Optional<DirectoryLock> take(Path directory) throws IOException {
        Path path = directory.toRealPath().resolve("lock");
        if (!LOCKED.add(path)) {
            return Optional.empty();
        }
        boolean taken = false;
        try {
            FileChannel file = FileChannel.open(
                    path,
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                    FileDisk.permitting(path, "rw-------"));
            try {
                taken = file.tryLock() != null;
            } finally {
                if (!taken) {
                    file.close();
                }
            }
            return taken ? Optional.of(new DirectoryLock(path, file)) : Optional.empty();
        } finally {
            if (!taken) {
                LOCKED.remove(path);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            LOCKED.remove(path);
        }
    }
}
