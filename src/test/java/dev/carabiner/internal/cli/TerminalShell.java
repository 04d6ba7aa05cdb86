package dev.carabiner.internal.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An interactive bash on a pseudo-terminal, in a directory of its own, with {@code carabiner} on its path. */
final class TerminalShell implements AutoCloseable {
    static final String CTRL_C = "\003";
    static final String CTRL_S = "\023";
    static final String CTRL_Z = "\032";

    /** Fills the pipe of {@link #FULL_PIPE} again. */
    static final String FILL = "dd if=/dev/zero of=pipe bs=1 oflag=nonblock 2> /dev/null; ";

    /** Opens descriptor 7 on a full pipe that nothing reads. */
    static final String FULL_PIPE = "mkfifo pipe; exec 7<> pipe; " + FILL;

    private static final int QUIT = 3;
    private static final int TERM = 15;

    private final Path directory;
    private final ChildProcess terminal;
    private final List<ProcessHandle> named = new ArrayList<>();

    private TerminalShell(Path directory, ChildProcess terminal) {
        this.directory = directory;
        this.terminal = terminal;
    }

    static TerminalShell open(Path directory, String url) throws IOException {
        Platform.assumeLinux("script of util-linux");
        Programs.require("script");
        List<String> java = new ArrayList<>(TestJvm.java(TestJvm.program()));
        java.add(Main.class.getName());
        String words = java.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(joining(" "));
        Path launcher = Files.writeString(directory.resolve("carabiner"), "#!/bin/sh\nexec " + words + " \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        // A build in the background ignores INT, and so would all of these.
        ProcessBuilder script = new ProcessBuilder(
                        "env", "--default-signal", "script", "-qfc", "exec bash --norc --noediting -i", "/dev/null")
                .directory(directory.toFile());
        script.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        script.environment()
                .putAll(Map.of(
                        "CARABINER_URL",
                        url,
                        "HISTFILE",
                        "",
                        "SHELL",
                        "/bin/sh",
                        "PATH",
                        ".:" + System.getenv("PATH")));
        return new TerminalShell(directory, ChildProcess.start(directory, script));
    }

    void press(String keys) throws IOException {
        terminal.process().outputWriter().append(keys).flush();
    }

    void enter(String line) throws IOException {
        press(line + "\n");
    }

    /** Writes a script that {@code sh job} runs. */
    void job(String script) throws IOException {
        Files.writeString(directory.resolve("job"), script);
    }

    /** Waits for a line on the screen that has this text. */
    void awaitText(String text) throws InterruptedException {
        terminal.awaitLine(line -> line.contains(text), TestJvm.TIMEOUT);
    }

    /** Waits until a whole line has been written to the file, and returns its text without the last line's end. */
    String awaitFile(String name) {
        try {
            TestCluster.awaitUntil(name, TestJvm.TIMEOUT, () -> read(name).endsWith("\n"));
        } catch (AssertionError late) {
            throw new AssertionError("the screen: " + terminal.out(), late);
        }
        return read(name).stripTrailing();
    }

    /** Waits for a file with the id of a process, which must still run. */
    ProcessHandle awaitProcess(String file) {
        ProcessHandle process =
                ProcessHandle.of(Long.parseLong(awaitFile(file))).orElseThrow();
        named.add(process);
        return process;
    }

    /** Waits for a file with the id of {@code carabiner lock}, and until that and its witness expect signals. */
    ProcessHandle awaitGuarding(String file) {
        ProcessHandle lock = awaitProcess(file);
        TestCluster.awaitUntil(
                "signal handlers",
                () -> hasSignal(lock, "SigIgn", QUIT)
                        && lock.children()
                                .filter(child -> proc(child, "cmdline").contains("$script"))
                                .anyMatch(witness -> hasSignal(witness, "SigCgt", TERM)));
        return lock;
    }

    private static boolean hasSignal(ProcessHandle process, String set, int signal) {
        return proc(process, "status")
                .lines()
                .filter(line -> line.startsWith(set + ":"))
                .anyMatch(line -> new BigInteger(line.replaceAll(".*\\s", ""), 16).testBit(signal - 1));
    }

    /** Returns a file that the kernel has for the process; empty if that has gone. */
    private static String proc(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    /** Waits for the file {@code status}. */
    void assertStatus(int expected) {
        assertThat(awaitFile("status")).as("%s", terminal.out()).isEqualTo(Integer.toString(expected));
    }

    void touch(String name) throws IOException {
        Files.createFile(directory.resolve(name));
    }

    /** Returns the text of a file; empty if there is none. */
    String read(String name) {
        try {
            return Files.exists(directory.resolve(name)) ? Files.readString(directory.resolve(name)) : "";
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the state letter of a process, such as T for a suspended one; X if it has gone. */
    static char state(ProcessHandle process) {
        String stat = proc(process, "stat");
        return stat.isEmpty() ? 'X' : stat.charAt(stat.lastIndexOf(')') + 2);
    }

    /** Whether a thread of the process is blocked in a write to a pipe. */
    static boolean waitsToWrite(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                if (Files.readString(thread.resolve("wchan")).contains("pipe_write")) {
                    return true;
                }
            }
            return false;
        } catch (IOException threadHasEnded) {
            return false;
        }
    }

    static boolean hasEnded(ProcessHandle process) {
        return "XZ".indexOf(state(process)) >= 0;
    }

    @Override
    public void close() {
        terminal.process().descendants().forEach(named::add);
        named.forEach(ProcessHandle::destroyForcibly);
        terminal.close();
    }
}
