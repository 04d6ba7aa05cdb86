package dev.carabiner;

import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Delays each sync of a running member's journal, until it is closed. It attaches {@code strace}
 * to the journal's thread alone, so the rest of the member keeps its speed.
 */
public final class SlowDisk implements AutoCloseable {
    /** What a test that is skipped needs. */
    public static final String NEED = "needs strace, and the right to attach it to a process";

    /** Linux keeps 15 characters of the name of a thread. */
    private static final String JOURNAL_THREAD = "carabiner-journ";

    private final Path trace;
    private final Process strace;

    /** Returns when the syncs of the member with this process id have become slow. */
    public static SlowDisk of(long pid, Duration delay) {
        try {
            return new SlowDisk(journalThread(pid), delay);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether this host lets {@code strace} attach to a process that it has not started. */
    public static boolean isPossible() {
        try {
            Process idle = new ProcessBuilder("sleep", "60").start();
            try {
                new SlowDisk(Long.toString(idle.pid()), Duration.ofMillis(1)).close();
                return true;
            } finally {
                idle.destroy();
            }
        } catch (IOException missingOrRefused) {
            return false;
        }
    }

    private SlowDisk(String thread, Duration delay) throws IOException {
        trace = Files.createTempFile("slow-disk", ".trace");
        trace.toFile().deleteOnExit();
        String inject = "inject=fdatasync,fsync:delay_enter=" + delay.toMillis() * 1_000;
        strace = new ProcessBuilder("strace", "-p", thread, "-e", "trace=fdatasync,fsync", "-e", inject)
                .redirectError(trace.toFile())
                .start();
        TestCluster.awaitUntil(
                "strace to attach",
                () -> !strace.isAlive() || lines().stream().anyMatch(line -> line.endsWith(" attached")));
        if (!strace.isAlive()) {
            throw new IOException("strace has not attached: " + lines());
        }
    }

    /** Returns how many syncs have been delayed so far. */
    public long delayedSyncs() {
        return lines().stream().filter(line -> line.endsWith("(DELAYED)")).count();
    }

    /** Returns when the syncs are fast again. */
    @Override
    public void close() {
        strace.destroy();
        TestCluster.awaitUntil("strace to detach", () -> !strace.isAlive());
    }

    private static String journalThread(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads.toList()) {
                if (isJournalThread(thread)) {
                    return thread.getFileName().toString();
                }
            }
        }
        throw new IOException("process " + pid + " has no thread " + JOURNAL_THREAD);
    }

    private static boolean isJournalThread(Path thread) throws IOException {
        try {
            return Files.readString(thread.resolve("comm")).strip().equals(JOURNAL_THREAD);
        } catch (NoSuchFileException ended) {
            return false;
        }
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(trace, StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
