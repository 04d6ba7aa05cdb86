package dev.carabiner.internal.cli.terminal;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Standard input, output and error, as the parent of this process gave them. If the parent closed
 * one, the system gives its number to the next file that is opened: one of the JVM's own, or later
 * a connection. No command may read such a file, and nothing may be printed into it.
 *
 * <p>Only Linux tells which are closed. Elsewhere all three count as given.
 */
public final class StandardStreams {
    private static final int INPUT = 0;
    private static final int OUTPUT = 1;
    private static final int ERROR = 2;

    private static final File NOTHING = new File("/dev/null");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path DESCRIPTIONS = Path.of("/proc/self/fdinfo");

    /** The last octal digit of the flags says how a file was opened. */
    private static final String READ_ONLY = "(?s).*\\bflags:\\s*[0-7]*[04]\\n.*";

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

    private static final StandardStreams OF_PROCESS = new StandardStreams();

    private final Set<Integer> closed;
    /** Never closed, so that no other file gets the number of a stream. */
    private final List<RandomAccessFile> placeholders = new ArrayList<>();

    private volatile Optional<QueuedOutput> errors = Optional.empty();

    private StandardStreams() {
        closed = Files.isDirectory(DESCRIPTORS)
                ? IntStream.rangeClosed(INPUT, ERROR)
                        .filter(number -> isFree(number) || isOfTheJvm(number))
                        .boxed()
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
        try {
            while (closed.stream().anyMatch(StandardStreams::isFree)) {
                placeholders.add(new RandomAccessFile(NOTHING, "rw")); // Gets the lowest free number.
            }
        } catch (IOException noDevices) {
            // The number stays free. No logger may be created yet that could say so.
        }
    }

    /**
     * Returns the streams of this process. Must be called before it opens files of its own: later,
     * a closed stream cannot be told from a given one.
     */
    public static StandardStreams ofProcess() {
        return OF_PROCESS;
    }

    private static boolean isFree(int number) {
        return !Files.exists(descriptor(number), LinkOption.NOFOLLOW_LINKS);
    }

    private static Path descriptor(int number) {
        return DESCRIPTORS.resolve(Integer.toString(number));
    }

    /**
     * Whether the JVM opened this file. By now it has its class library open, and then jars, all of
     * them only to read. Standard input has the lowest number, so only the library can be there. A
     * parent may give the same file as input; the JVM then has a second descriptor for it.
     */
    private static boolean isOfTheJvm(int number) {
        try {
            if (number != INPUT) {
                return Files.readString(DESCRIPTIONS.resolve(Integer.toString(number)))
                        .matches(READ_ONLY);
            }
            Path library = Path.of(System.getProperty("java.home"), "lib", "modules");
            return isSame(descriptor(number), library) && !isOpenElsewhere(library);
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean isOpenElsewhere(Path file) throws IOException {
        try (Stream<Path> all = Files.list(DESCRIPTORS)) {
            return all.filter(one -> !one.equals(descriptor(INPUT))).anyMatch(one -> isSame(one, file));
        }
    }

    private static boolean isSame(Path descriptor, Path file) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /**
     * Lets {@link System#out} and {@link System#err} drop what they would write to a closed stream.
     * From now on, no write to {@link System#err} waits.
     */
    public void protect() {
        if (closed.contains(OUTPUT)) {
            System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        }
        if (closed.contains(ERROR)) {
            System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        } else {
            QueuedOutput queue = QueuedOutput.to(new FileOutputStream(FileDescriptor.err), StandardStreams::dropped);
            errors = Optional.of(queue);
            divert(System.err, queue);
            System.setErr(new PrintStream(queue, true, System.err.charset()));
        }
    }

    /**
     * The JDK prints its own warnings, such as that of Hazelcast's use of {@code Unsafe}, to the
     * first {@link System#err}, whatever is set later. It has no API to change that.
     */
    private static void divert(PrintStream first, OutputStream queue) {
        try {
            Field target = FilterOutputStream.class.getDeclaredField("out");
            if (target.trySetAccessible()) { // The manifest of the jar opens java.io.
                target.set(first, queue);
            }
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("FilterOutputStream.out is part of Java's API", impossible);
        }
    }

    private static void dropped(long lines) {
        System.getLogger(StandardStreams.class.getName())
                .log(System.Logger.Level.WARNING, "standard error was stalled; lines dropped: " + lines);
    }

    /** Runs a step on the thread that writes to standard error, before each write. */
    public void beforeEachError(Runnable step) {
        errors.ifPresent(queue -> queue.beforeEachWrite(step));
    }

    /** Gives standard error a moment to take what is queued. Call this before the process ends. */
    public void awaitErrors() {
        try {
            if (errors.isPresent()) {
                errors.get().awaitWritten(EXIT_TIMEOUT);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns standard output without the buffer of {@link System#out}, which hides why a write
     * failed. If the parent closed it, the output is dropped.
     */
    OutputStream output() {
        return closed.contains(OUTPUT) ? OutputStream.nullOutputStream() : new FileOutputStream(FileDescriptor.out);
    }

    /** Gives the streams to a command, and {@code /dev/null} in place of those that are closed. */
    public ProcessBuilder passTo(ProcessBuilder command) {
        command.inheritIO();
        if (closed.contains(INPUT)) {
            command.redirectInput(NOTHING);
        }
        if (closed.contains(OUTPUT)) {
            command.redirectOutput(Redirect.DISCARD);
        }
        if (closed.contains(ERROR)) {
            command.redirectError(Redirect.DISCARD);
        }
        return command;
    }

    /**
     * Leaves standard input and output to a command that has started. This process then reads and
     * writes {@code /dev/null}. So the other ends notice when the command closes them, and the JVM
     * cannot print a thread dump (on QUIT) between the command's lines.
     */
    public void handOver() {
        try {
            // The JDK replaces these two with /dev/null when they are closed.
            if (!closed.contains(INPUT)) {
                new FileInputStream(FileDescriptor.in).close();
            }
            if (!closed.contains(OUTPUT)) {
                new FileOutputStream(FileDescriptor.out).close();
            }
        } catch (IOException kept) {
            System.getLogger(StandardStreams.class.getName())
                    .log(System.Logger.Level.DEBUG, "standard streams stay open", kept);
        }
    }
}
