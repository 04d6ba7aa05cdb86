package dev.carabiner.internal.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the kernel says of a process in {@code /proc/PID/stat}. Known on Linux only.
 *
 * @param state a letter, such as R, S, or Z for a zombie
 * @param threads how many threads it has
 * @param ignored a bit for each signal that it ignores; the lowest is for signal 1
 */
record ProcessStat(char state, int threads, long ignored) {
    private static final int STATE = 0;
    private static final int THREADS = 17;
    private static final int IGNORED = 30;

    /** Returns nothing if there is no such process, or if this is not Linux. */
    static Optional<ProcessStat> of(long pid) {
        try {
            // The name of the program is in there as it is, and need not be UTF-8.
            return Optional.of(parse(Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1)));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Skips the name of the program, which stands in brackets and may contain some itself. */
    static ProcessStat parse(String line) {
        String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        return new ProcessStat(
                fields[STATE].charAt(0), Integer.parseInt(fields[THREADS]), Long.parseLong(fields[IGNORED]));
    }

    /**
     * Whether it has ended, and only its exit status waits for the parent. A process whose first
     * thread alone has ended is in the same state, but other threads still run.
     */
    boolean isDead() {
        return state == 'X' || (state == 'Z' && threads <= 1);
    }

    boolean ignores(int signal) {
        return (ignored >> (signal - 1) & 1) == 1;
    }

    /** Whether a signal has suspended it, or a debugger. */
    boolean isSuspended() {
        return state == 'T' || state == 't';
    }
}
