package dev.carabiner.cluster;

import dev.carabiner.internal.tools.demo.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Data directories for the voters of tests. They are deleted when this JVM ends. */
public final class TestDirectories {
    private static final TemporaryFolder ROOT = root();

    private TestDirectories() {}

    /** Returns the path of a new, empty directory, as the value of {@code data.dir}. */
    public static String create() {
        try {
            return Files.createTempDirectory(ROOT.path(), "data").toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static TemporaryFolder root() {
        try {
            TemporaryFolder root = TemporaryFolder.in(Path.of(System.getProperty("java.io.tmpdir")), "carabiner-test");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(root)));
            return root;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void delete(TemporaryFolder root) {
        try {
            root.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
