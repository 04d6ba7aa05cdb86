package dev.carabiner;

import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.cli.Main;
import dev.carabiner.internal.cli.process.ExactCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a command in a process of its own, and kills it when the test is over. */
public final class ChildProcess implements AutoCloseable {
    /**
     * Lines that are logged when the process did not get enough processor time, or the disk stalled. Among
     * them are those of Hazelcast when it moves data to a member that is still starting; it then tries again.
     */
    private static final Pattern OF_A_BUSY_MACHINE = Pattern.compile(
            "\\S+ WARN  (BlockedThreadChecker: |ClusterHeartbeatManager: |MigrationManagerImpl: .* Migration failed: "
                    + "|\\w+: registers: .* lacks processor time|JournalMonitor: data.dir: a sync in .* took "
                    + "|.* startup is (not )?completed).*|\\S+ INFO  RestartingMember: still not ready after .*");

    /** What Java says of Hazelcast, which a jar cannot turn off. Another caller's name does not match. */
    private static final Pattern OF_HAZELCASTS_UNSAFE =
            Pattern.compile("WARNING: (A terminally deprecated method in sun.misc.Unsafe has been called"
                    + "|.* (called by|maintainers of class) com.hazelcast.internal.memory.impl.UnsafeUtil.*"
                    + "|sun.misc.Unsafe::\\w+ will be removed in a future release)");

    private static final Pattern TAKEN_PORT = Pattern.compile("carabiner: \\S+: (\\d+) .*\\(expected: a free port.*");

    private static final Pattern STARVED_CONNECT =
            Pattern.compile("BlockedThreadChecker: .*\ncarabiner: no connection to any of .* within 5000 ms");

    private final Process process;
    private final Path out;
    private final Path err;

    private ChildProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    public static ChildProcess start(Path directory, Map<String, String> environment, String... args) {
        return startUnder(List.of(), directory, environment, args);
    }

    /** Starts a command through a launcher: the words of a program that runs it. */
    public static ChildProcess startUnder(
            List<String> launcher, Path directory, Map<String, String> environment, String... args) {
        return start(directory, command(launcher, TestJvm.program(), environment, args));
    }

    /** Starts a jar with {@code java -jar}. */
    public static ChildProcess startJar(
            Path java, Path jar, Path directory, Map<String, String> environment, String... args) {
        ProcessBuilder builder = command(environment, args);
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(TestJvm.tuning());
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(List.of(args));
        return start(directory, builder.command(command));
    }

    /** Starts any command as it is, and keeps its output in the directory. */
    public static ChildProcess start(Path directory, ProcessBuilder command) {
        // The nodes of a test share their default directories, and no other node does.
        command.environment()
                .merge(
                        "XDG_STATE_HOME",
                        directory.resolve("state").toString(),
                        (own, ofTest) -> own.equals(System.getenv("XDG_STATE_HOME")) ? ofTest : own);
        try {
            Path out = Files.createTempFile(directory, "child", ".out");
            Path err = Files.createTempFile(directory, "child", ".err");
            return new ChildProcess(
                    command.redirectOutput(out.toFile())
                            .redirectError(err.toFile())
                            .start(),
                    out,
                    err);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the command for tests that look after its streams themselves. */
    public static ProcessBuilder command(Map<String, String> environment, String... args) {
        return command(List.of(), TestJvm.program(), environment, args);
    }

    private static ProcessBuilder command(
            List<String> launcher, String classPath, Map<String, String> environment, String... args) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(TestJvm.java(classPath));
        command.add(Main.class.getName());
        command.addAll(List.of(args));
        ProcessBuilder builder = ExactCommand.of(command, Map.of()); // The tests may run in the C locale.
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment().putAll(environment);
        return builder;
    }

    /** The lines that the process has written to standard output. */
    public List<String> out() {
        return lines(out);
    }

    /** Returns a field, such as {@code http}, of the line with which a member said that it is ready. */
    public String readyField(String name) {
        return out().get(0).replaceAll(".* " + name + "=(\\S+) .*", "$1");
    }

    public List<String> err() {
        return lines(err);
    }

    /**
     * The lines that a user would have to act on, without those that appear only because this
     * machine is busy, or its Java is new.
     */
    public List<String> complaints() {
        return err().stream()
                .filter(line -> !OF_A_BUSY_MACHINE.matcher(line).matches())
                .filter(line -> !OF_HAZELCASTS_UNSAFE.matcher(line).matches())
                .toList();
    }

    /**
     * Waits until a member is ready, as part of the set-up of a test. Where its start is what is tested,
     * use {@link #awaitLine}, whose time-out no retry excuses.
     */
    public void awaitStart(Duration bound) throws InterruptedException {
        await(out, line -> line.startsWith("carabiner ready "), bound, StartTimeout::new);
    }

    /** Waits in the same way for a member that is not to become ready yet, until it logs these words. */
    public void awaitStart(String words, Duration bound) throws InterruptedException {
        await(err, line -> line.contains(words), bound, StartTimeout::new);
    }

    /** Waits for a line of standard output. */
    public void awaitLine(Predicate<String> wanted, Duration bound) throws InterruptedException {
        await(out, wanted, bound, AssertionError::new);
    }

    /** Waits for a text on standard error. */
    public void awaitError(String words, Duration bound) throws InterruptedException {
        await(err, line -> line.contains(words), bound, AssertionError::new);
    }

    private void await(Path file, Predicate<String> wanted, Duration bound, Function<String, AssertionError> late)
            throws InterruptedException {
        long deadline = System.nanoTime() + bound.toNanos();
        boolean over;
        do {
            over = !process.isAlive() || System.nanoTime() - deadline >= 0;
            if (lines(file).stream().anyMatch(wanted)) {
                return;
            }
            Thread.sleep(50); // No event tells when another process writes.
        } while (!over);
        // A member says the same if it cannot listen for another reason.
        Optional<String> taken = err().stream()
                .map(TAKEN_PORT::matcher)
                .filter(line -> line.matches() && !TestCluster.isFree(Integer.parseInt(line.group(1))))
                .map(Matcher::group)
                .findFirst();
        if (taken.isPresent()) {
            throw new UncheckedIOException(new BindException(taken.get()));
        }
        assertRuns();
        throw late.apply("no such line within " + bound + "; out: " + out() + "; err: " + err());
    }

    public Process process() {
        return process;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public void assertRuns() {
        if (!process.isAlive()) {
            checkStart();
            throw new AssertionError("ended with " + process.exitValue() + "; out: " + out() + "; err: " + err());
        }
    }

    /** Asks the process to stop, like SIGTERM. */
    public void terminate() {
        Platform.assumeSignals();
        process.destroy();
    }

    /** Sends a signal, like the program {@code kill}. */
    public void signal(String name) throws IOException, InterruptedException {
        Platform.assumeSignals();
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .waitFor();
    }

    public int awaitExit(Duration bound) throws InterruptedException {
        if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new AssertionError("still running after " + bound + "; out: " + out() + "; err: " + err());
        }
        checkStart();
        return process.exitValue();
    }

    /** A command has 5 s to connect. On a busy machine, its own event loop can need them to load classes. */
    private void checkStart() {
        String log = String.join("\n", err());
        if (STARVED_CONNECT.matcher(log).find()) {
            throw new StartTimeout("a command started too slowly to connect: " + log);
        }
    }

    /** Kills the process, like SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly();
    }

    /**
     * The complete lines of a file. While the process lives, the last line may be incomplete, and
     * is left out until it has its end.
     */
    private List<String> lines(Path file) {
        boolean over = !process.isAlive();
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return text.substring(0, over ? text.length() : text.lastIndexOf('\n') + 1)
                    .lines()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
