package dev.carabiner.internal.cli.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A shell beside this process, whose script takes orders on standard input. If it cannot start, or has
 * gone, orders do nothing.
 */
final class Shell {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(Shell.class.getName());

    private final Optional<Process> process;

    private Shell(Optional<Process> process) {
        this.process = process;
    }

    /**
     * The script and its values travel in the environment. As arguments, other users could read them,
     * and {@code pkill -f carabiner} would hit the shell.
     *
     * @param launcher the words of a program that turns into the shell
     */
    static Shell start(String script, Map<String, String> variables, String... launcher) {
        List<String> words = Stream.concat(Stream.of(launcher), Stream.of("sh", "-c", "eval \"$script\""))
                .toList();
        ProcessBuilder shell = new ProcessBuilder(words).redirectError(Redirect.DISCARD);
        shell.environment().putAll(variables);
        shell.environment().put("script", script);
        try {
            return new Shell(Optional.of(shell.start()));
        } catch (IOException missing) {
            LOG.log(System.Logger.Level.DEBUG, words.getFirst() + " cannot be started", missing);
            return new Shell(Optional.empty());
        }
    }

    boolean hasStarted() {
        return process.isPresent();
    }

    void order(String line) {
        try {
            if (process.isPresent()) {
                process.get().outputWriter().append(line + "\n").flush();
            }
        } catch (IOException gone) {
            LOG.log(System.Logger.Level.DEBUG, "a shell beside the command has ended", gone);
        }
    }

    /** Returns the line that the order prints. */
    synchronized Optional<String> ask(String line) {
        order(line);
        try {
            return process.isPresent()
                    ? Optional.ofNullable(process.get().inputReader().readLine())
                    : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Waits a moment for its exit, so that it does not outlive this process. */
    void exit() throws InterruptedException {
        order("exit");
        var _ = process.isEmpty() || process.get().waitFor(EXIT_TIMEOUT);
    }
}
