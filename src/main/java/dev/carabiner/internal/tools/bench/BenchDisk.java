package dev.carabiner.internal.tools.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A new directory on the disk that is measured. Closing it deletes all that members have written there. */
final class BenchDisk implements AutoCloseable {
    private final Path root;

    private BenchDisk(Path root) {
        this.root = root;
    }

    static BenchDisk in(Path parent) throws IOException {
        return new BenchDisk(Files.createTempDirectory(parent.toAbsolutePath(), "carabiner-bench"));
    }

    /** Makes an empty directory. */
    Path newDirectory() throws IOException {
        return Files.createTempDirectory(root, "data");
    }

    /** Call this when the members have ended. */
    @Override
    public void close() throws IOException {
        delete(root);
    }

    /** The servers of a peer may be deleting their own files at the same time. */
    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    delete(entry);
                }
            } catch (NoSuchFileException gone) {
                return;
            }
        }
        Files.deleteIfExists(path);
    }
}
