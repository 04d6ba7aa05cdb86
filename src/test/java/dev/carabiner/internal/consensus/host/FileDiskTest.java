package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what others may do to a directory while its member runs. */
final class FileDiskTest {
    @TempDir
    private Path folder;

    private Path directory;
    private Path journal;
    private FileDisk disk;

    @BeforeEach
    void write() throws IOException {
        Platform.assumePosix("deleting open files");
        directory = Files.createDirectory(folder.resolve("data"));
        journal = directory.resolve("journal");
        disk = new FileDisk(
                directory,
                DirectoryLock.take(directory, DirectoryLock.OF_MEMBER).orElseThrow(),
                Runnable::run);
        TestCluster.await(disk.create("new"));
        append("first");
        TestCluster.await(disk.rename("new", "journal"));
        TestCluster.await(disk.verify());
    }

    @AfterEach
    void close() {
        Optional.ofNullable(disk).map(FileDisk::close).ifPresent(closed -> {
            var _ = TestCluster.await(closed);
        });
    }

    private void append(String text) {
        TestCluster.await(disk.append(Buffer.buffer(text)));
    }

    private static String failure(Future<Void> step) {
        return TestCluster.await(step.map("none").otherwise(Throwable::getMessage));
    }

    @Test
    void journal_overwrittenWithAnOlderCopy_isNoticed_alsoAfterFurtherWrites() throws IOException {
        byte[] copy = Files.readAllBytes(journal);
        append("second");
        TestCluster.await(disk.verify());
        Files.write(journal, copy);
        append("third");

        assertThat(failure(disk.verify())).isEqualTo("it was deleted or replaced");
    }

    @Test
    void directory_emptied_isLockedAndWrittenAgain() throws IOException {
        Files.delete(journal);
        Files.delete(directory.resolve("lock"));

        assertThat(failure(disk.verify())).isEqualTo("it was deleted or replaced");
        assertThat(directory.resolve("lock")).exists();
        assertThat(failure(disk.create("new"))).isEqualTo("none");
    }

    @Test
    void directory_lockedByAnother_isLeftAlone() throws IOException {
        Files.delete(directory.resolve("lock"));
        Files.createFile(directory.resolve("lock"));

        assertThat(failure(disk.create("journal"))).contains("lock was replaced");
        assertThat(failure(disk.delete("journal"))).contains("lock was replaced");
        assertThat(journal).hasContent("first");
    }

    @Test
    void directory_replaced_isLeftAlone() throws IOException {
        Files.move(directory, folder.resolve("moved"));
        Files.createDirectory(directory);

        assertThat(failure(disk.create("new"))).contains("the directory was");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void lock_fromAnotherClassLoader_isRefused() throws Exception {
        URL[] classes = {
            DirectoryLock.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader()) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                return name.startsWith(DirectoryLock.class.getPackageName()) ? findClass(name) : super.loadClass(name);
            }
        }) {
            Method take =
                    loader.loadClass(DirectoryLock.class.getName()).getDeclaredMethod("take", Path.class, String.class);
            take.setAccessible(true);

            assertThat(take.invoke(null, directory, DirectoryLock.OF_MEMBER)).isEqualTo(Optional.empty());
        }
    }
}
