package dev.carabiner.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads {@code /proc}. All results are empty if the process or thread has ended, or the system is not Linux. */
final class ProcFiles {
    private ProcFiles() {}

    static Path file(ProcessHandle process, String name) {
        return Path.of("/proc", Long.toString(process.pid()), name);
    }

    /** Returns the directory of each thread. */
    static List<Path> threads(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(file(process, "task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException absent) {
            return List.of();
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException absent) {
            return "";
        }
    }
}
