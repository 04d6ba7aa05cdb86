package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.timing.LogRate;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.ports.JournalStats;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Counts the journal's syncs and failures, and logs a failed or slow disk. Any thread may read. */
final class JournalMonitor implements JournalListener {
    private static final Logger LOG = System.getLogger(JournalMonitor.class.getName());

    /** A single sync of this length is worth a warning. */
    private static final Duration SLOW_SYNC = Duration.ofMillis(500);

    private final Path directory;
    private final AtomicLongArray syncs = new AtomicLongArray(JournalStats.SYNC_BOUNDS.size() + 1);
    private final AtomicLong syncNanos = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final LogRate warnings = LogRate.onceAMinute();
    private volatile long bytes;
    private volatile Optional<String> failure = Optional.empty();

    JournalMonitor(Path directory) {
        this.directory = directory;
    }

    @Override
    public void synced(long nanos, long fileBytes) {
        int bucket = 0;
        while (bucket < JournalStats.SYNC_BOUNDS.size()
                && nanos > JournalStats.SYNC_BOUNDS.get(bucket).toNanos()) {
            bucket++;
        }
        syncs.incrementAndGet(bucket);
        syncNanos.addAndGet(nanos);
        bytes = fileBytes;
        if (nanos >= SLOW_SYNC.toNanos() && warnings.allows(System.nanoTime())) {
            LOG.log(
                    Level.WARNING,
                    "data.dir: a sync in {0} took {1} ms (expected: less than 100 ms); a leader on so slow a disk"
                            + " gives way to another voter. A lack of processor time also slows syncs",
                    directory,
                    Long.toString(Duration.ofNanos(nanos).toMillis()));
        }
    }

    @Override
    public void failed(Throwable cause) {
        failures.incrementAndGet();
        boolean first = failure.isEmpty();
        failure = Optional.of("The journal of this member cannot be written: " + withoutPath(cause));
        if (first) {
            LOG.log(
                    Level.ERROR,
                    "data.dir: this member cannot keep its state in {0}: {1}. Nothing is lost; it does not vote, and"
                            + " retries every 5 s",
                    directory,
                    DataDirectory.describe(cause));
        }
    }

    private static String withoutPath(Throwable cause) {
        String reason = switch (cause) {
            case FileSystemException ofFile -> ofFile.getReason();
            case IOException ofDisk -> ofDisk.getMessage();
            default -> null;
        };
        return Objects.requireNonNullElse(reason, cause.getClass().getSimpleName());
    }

    @Override
    public void recovered() {
        failure = Optional.empty();
        LOG.log(Level.INFO, "data.dir: {0} works again, and this member may vote", directory);
    }

    JournalStats stats() {
        return new JournalStats(
                bytes,
                IntStream.range(0, syncs.length()).mapToObj(syncs::get).toList(),
                syncNanos.get(),
                failures.get(),
                failure.isPresent());
    }

    /** Returns why the journal cannot be written now. Any caller may read this, so it names no path. */
    Optional<String> failure() {
        return failure;
    }
}
