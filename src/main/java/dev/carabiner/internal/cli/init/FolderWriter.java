package dev.carabiner.internal.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.internal.base.text.FileText;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Writes files that only their owner can read, and remembers which. */
final class FolderWriter {
    private final Path root;
    private final List<Path> written = new ArrayList<>();

    FolderWriter(Path root) {
        this.root = root;
    }

    /** Returns a text as shells, systemd and nft need it: without a byte order mark, or the line ends of Windows. */
    static String read(Path file) throws IOException {
        return FileText.of(Files.readAllBytes(file)).text().replace("\r\n", "\n");
    }

    /** Writes the file unless it exists. */
    void add(Path file, String text) throws IOException {
        if (!Files.exists(file)) {
            write(file, text.getBytes(UTF_8));
        }
    }

    /** Writes the file unless it has this content. */
    void put(Path file, byte[] content) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            write(file, content, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void write(Path file, byte[] content, CopyOption... replacing) throws IOException {
        Path folder = Objects.requireNonNull(file.getParent());
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        Path draft = Files.createTempFile(root, ".init", ".tmp"); // The JDK creates it with mode 0600.
        try {
            Files.write(draft, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            if (file.equals(root.resolve(ClusterFolder.CA))) { // Clients need it, and it is no secret.
                Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
            }
            Files.move(draft, file, replacing);
        } finally {
            Files.deleteIfExists(draft);
        }
        written.add(file);
    }

    List<Path> written() {
        return List.copyOf(written);
    }
}
