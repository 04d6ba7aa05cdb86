package dev.carabiner.internal.cli.terminal;

import dev.carabiner.internal.base.log.SystemdJournal;
import dev.carabiner.internal.base.text.Environment;
import dev.carabiner.internal.base.text.PlatformText;
import java.io.Console;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;

/**
 * What a command sees of the process it runs in.
 *
 * @param out for results
 * @param err for everything else that people read
 * @param environment the environment variables
 * @param colours whether {@code out} is a terminal whose user wants colours
 */
public record Terminal(ResultWriter out, PrintWriter err, Map<String, String> environment, boolean colours) {
    public Terminal {
        environment = Map.copyOf(environment);
    }

    public static Terminal ofProcess() {
        return new Terminal(
                ResultWriter.ofProcess(),
                new PrintWriter(System.err, true, PlatformText.orUtf8(Charset.defaultCharset())),
                Environment.ofProcess(),
                isWatched() && wantsColours(System.getenv()));
    }

    @SuppressWarnings("SystemConsoleNull") // It is null without a terminal.
    private static boolean isWatched() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /**
     * Whether the user wants colours: not if NO_COLOR is set, as no-color.org proposes, or if the
     * terminal says that it is dumb.
     */
    static boolean wantsColours(Map<String, String> environment) {
        return environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "").equals("dumb");
    }

    /**
     * Prints in one line what went wrong. If the failure only wraps another, prints the message of
     * that one.
     */
    public void complain(Throwable failure) {
        complain(reason(failure));
    }

    /** Returns the message of a failure, or of the failure that it only wraps. */
    public static String reason(Throwable failure) {
        Throwable said = failure instanceof ExecutionException wrapper && wrapper.getCause() != null
                ? wrapper.getCause()
                : failure;
        return Optional.ofNullable(said.getMessage()).orElseGet(said::toString);
    }

    /** Prints in one line why the command does not go on. */
    public void complain(String message) {
        err.println(SystemdJournal.withPriority(Level.WARNING, "carabiner: " + message));
        err.flush();
    }
}
