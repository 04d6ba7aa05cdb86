package dev.carabiner.bench;

import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.internal.tools.demo.TemporaryFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/** A new directory on the disk that is measured. Closing it deletes all that members have written there. */
final class BenchDisk implements AutoCloseable {
    /** About what a journal takes for one grant. */
    private static final int FRAME_BYTES = 256;

    private final TemporaryFolder root;

    private BenchDisk(TemporaryFolder root) {
        this.root = root;
    }

    static BenchDisk in(Path parent) throws IOException {
        return new BenchDisk(TemporaryFolder.in(parent, "carabiner-bench"));
    }

    Path newDirectory() throws IOException {
        return Files.createTempDirectory(root.path(), "data");
    }

    /** Appends to a file and syncs it, again and again, and returns how long that takes each time. */
    Sample sync(Duration length) throws IOException {
        Path path = Files.createTempFile(root.path(), "sync", null);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.APPEND, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES);
            long beganNanos = System.nanoTime();
            long tookNanos;
            int syncs = 0;
            do {
                file.write(frame.clear());
                file.force(false);
                syncs++;
                tookNanos = System.nanoTime() - beganNanos;
            } while (tookNanos < length.toNanos());
            return Sample.of(Map.of(Figure.MEAN, tookNanos / 1e3 / syncs));
        }
    }

    /** Call this when the members have ended. */
    @Override
    public void close() throws IOException {
        root.close();
    }
}
