package dev.carabiner.internal.consensus.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The exclusive lock on a file in a data directory. It never outlives the process. */
final class DirectoryLock implements Closeable {
    /** The file that the member locks while it uses the directory. */
    static final String OF_MEMBER = "lock";
    /** The file that a node locks when it picks the directory as its default. */
    static final String OF_PROCESS = "claim";

    /**
     * The prefix of a system property for each file that this process has locked; all class loaders
     * see it. POSIX releases a lock when the process closes any channel to the file, so a second
     * member in this process must not even open it.
     */
    private static final String LOCKED = "dev.carabiner.locked:";

    /** Channels to files that other code in this process has locked. Closing would unlock them. */
    private static final Set<FileChannel> KEPT_OPEN = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path path;
    private final Optional<Object> directoryKey;

    // Owned by one thread at a time: the one that takes the lock, then the writer of the journal.
    private FileChannel file;
    private Optional<Object> fileKey;

    private DirectoryLock(Path directory, Path path, FileChannel file) throws IOException {
        this.directory = directory;
        this.path = path;
        this.file = file;
        this.directoryKey = keyOf(directory);
        this.fileKey = keyOf(path);
    }

    /** Reports that a file was certainly deleted or replaced, not merely that a check failed. */
    static final class Tampered extends IOException {
        private static final long serialVersionUID = 1L;

        Tampered(String what) {
            super(what);
        }
    }

    /** Takes the lock; empty if another member has it. */
    static Optional<DirectoryLock> take(Path directory, String name) throws IOException {
        Path path = directory.toRealPath().resolve(name);
        if (System.getProperties().putIfAbsent(LOCKED + path, "true") != null) {
            return Optional.empty();
        }
        Optional<DirectoryLock> taken = Optional.empty();
        try {
            Optional<FileChannel> file = lock(path, StandardOpenOption.CREATE);
            if (file.isPresent()) {
                taken = Optional.of(new DirectoryLock(directory, path, file.get()));
            }
            return taken;
        } finally {
            if (taken.isEmpty()) {
                System.clearProperty(LOCKED + path);
            }
        }
    }

    private static Optional<FileChannel> lock(Path path, StandardOpenOption creation) throws IOException {
        FileChannel file = FileChannel.open(
                path, Set.of(creation, StandardOpenOption.WRITE), FileDisk.permitting(path, "rw-------"));
        boolean staysOpen = false;
        try {
            staysOpen = file.tryLock() != null;
            return staysOpen ? Optional.of(file) : Optional.empty();
        } catch (OverlappingFileLockException lockedHere) {
            staysOpen = KEPT_OPEN.add(file);
            return Optional.empty();
        } finally {
            if (!staysOpen) {
                file.close();
            }
        }
    }

    /** Returns the identity of a file, if the file system has one; empty if the file is missing. */
    static Optional<Object> keyOf(Path path) throws IOException {
        try {
            return Optional.of(Objects.requireNonNullElse(
                    Files.readAttributes(path, BasicFileAttributes.class).fileKey(), ""));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    /**
     * Checks that this member still owns the directory, and locks it again if the file was deleted.
     *
     * @throws IOException if the member no longer owns it
     */
    void confirm() throws IOException {
        if (!keyOf(directory).equals(directoryKey)) {
            throw new Tampered("the directory was deleted, moved or replaced");
        }
        Optional<Object> found = keyOf(path);
        if (!found.equals(fileKey)) {
            FileChannel former = file;
            file = (found.isEmpty() ? lock(path, StandardOpenOption.CREATE_NEW) : Optional.<FileChannel>empty())
                    .orElseThrow(() -> new Tampered(
                            "its file lock was replaced; delete that if no other member uses the directory"));
            fileKey = keyOf(path);
            former.close();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            System.clearProperty(LOCKED + path);
        }
    }
}
