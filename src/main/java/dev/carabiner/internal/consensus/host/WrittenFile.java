package dev.carabiner.internal.consensus.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Remembers enough of a file that this process writes to notice that it was deleted, replaced or
 * overwritten. Writes to an open file succeed all the same. Owned by the writer of the journal.
 */
final class WrittenFile {
    /** The header of a frame, whose checksum covers the salt of its file. */
    private static final int SAMPLE_BYTES = 16;

    private Path path;
    private Optional<Object> key;

    /** The last write before the last look, and the last of all. A copy from before that look lacks the first. */
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long position, ByteBuffer bytes) {}

    WrittenFile(Path path) throws IOException {
        this.path = path;
        this.key = DirectoryLock.keyOf(path);
    }

    /** Some file systems give a file another key with its name. */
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

    /** Whether its path still leads to what was written. */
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
