package dev.carabiner.campaigns.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;

/**
 * Records on disk which processes were started, so that the next run can end those that a killed
 * run left.
 */
final class Orphans {
    private final Path file;

    Orphans(Path directory) {
        this.file = directory.resolve("processes");
    }

    /** Records a process by id and start time, because process ids are reused. */
    void remember(ProcessHandle process) {
        try {
            Files.writeString(file, line(process) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Ends the recorded processes that still run, and clears the record. */
    void sweep() {
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file).forEach(Orphans::end);
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void end(String line) {
        Optional<ProcessHandle> process = ProcessHandle.of(Long.parseLong(line.substring(0, line.indexOf(' '))));
        process.filter(running -> line(running).equals(line)).ifPresent(ProcessHandle::destroyForcibly);
    }

    private static String line(ProcessHandle process) {
        return process.pid() + " "
                + process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
