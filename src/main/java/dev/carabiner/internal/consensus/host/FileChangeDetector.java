package dev.carabiner.internal.consensus.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects that the file which this process writes was deleted, replaced or overwritten. Writes to
 * the open file would still succeed. Owned by the writer thread of the journal.
 */
final class FileChangeDetector {
    /** The header of a frame, whose checksum covers the salt of its file. */
    private static final int SAMPLE_BYTES = 16;

    private Path path;
    private Optional<Object> key;

    /** The last write before the previous check, which an older copy lacks, and the latest one. */
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long position, ByteBuffer bytes) {}

    FileChangeDetector(Path path) throws IOException {
        this.path = path;
        this.key = DirectoryLock.keyOf(path);
    }

    /** Follows a rename. On some file systems, a rename changes the key of the file. */
    void renamed(Path from, Path to) throws IOException {
        if (path.equals(from)) {
            path = to;
            key = DirectoryLock.keyOf(to);
        }
    }

    void wrote(long position, ByteBuffer bytes) {
        byte[] sample = new byte[Math.min(SAMPLE_BYTES, bytes.remaining())];
        bytes.duplicate().get(sample);
        if (samples.size() > 1) {
            samples.remove(1);
        }
        samples.add(new Sample(position, ByteBuffer.wrap(sample)));
    }

    /** Whether the path still leads to the same file, with the sampled bytes. */
    boolean isIntact() throws IOException {
        if (!DirectoryLock.keyOf(path).equals(key)) {
            return false;
        }
        try (FileChannel file = FileChannel.open(path)) {
            for (Sample sample : samples) {
                ByteBuffer found = ByteBuffer.allocate(sample.bytes().remaining());
                if (file.read(found, sample.position()) < 0 || !found.flip().equals(sample.bytes())) {
                    return false;
                }
            }
        }
        if (samples.size() > 1) {
            samples.remove(0);
        }
        return true;
    }
}
