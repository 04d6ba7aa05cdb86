package dev.carabiner.internal.cli.log;

import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.base.text.Words;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The log of the process: one line a record, on standard error. If the user names a
 * {@code java.util.logging} configuration, that one stays as it is.
 */
public final class ProcessLog {
    /** The environment variable for the log level. */
    static final String LEVEL = "CARABINER_LOG_LEVEL";
    /** The environment variable for the log format. */
    static final String FORMAT = "CARABINER_LOG_FORMAT";

    private static final String JSON = "json";

    private static final Map<String, Level> LEVELS = Map.of(
            "debug", Level.FINE,
            "info", Level.INFO,
            "warning", Level.WARNING,
            "error", Level.SEVERE,
            "off", Level.OFF);

    private ProcessLog() {}

    /**
     * Sets up the log. Must be called before any logger is created.
     *
     * @param notStarted the exit status if an error is logged before {@link #started}
     */
    public static void setUp(Map<String, String> environment, int notStarted) {
        if (System.getProperty("java.util.logging.manager") == null) {
            System.setProperty("java.util.logging.manager", LoggingUntilExit.class.getName());
        }
        Thread.setDefaultUncaughtExceptionHandler(ProcessLog::uncaught);
        if (!isConfiguredElsewhere()) {
            readConfiguration(environment);
        }
        Consumer<Throwable> end = error -> endStart(error, notStarted);
        handlers().forEach(handler -> handler.setFilter(new StartGuard(handler.getFilter(), end)));
    }

    private static void endStart(Throwable error, int status) {
        // No orderly exit: that would take threads and memory, which may be what is missing.
        System.err.println("carabiner: not started: " + error
                + " (expected: enough memory, and about 100 threads per member; see ulimit -u and the"
                + " limits of the container)");
        StandardStreams.ofProcess().awaitErrors();
        Runtime.getRuntime().halt(status);
    }

    /** From now on, an error of a library is logged, and no longer ends the process. */
    public static void started() {
        handlers().forEach(handler -> {
            if (handler.getFilter() instanceof StartGuard guard) {
                handler.setFilter(guard.inner());
            }
        });
    }

    private static void readConfiguration(Map<String, String> environment) {
        try (InputStream configuration = ProcessLog.class.getResourceAsStream("logging.properties")) {
            if (configuration == null) {
                throw new IllegalStateException("logging.properties is missing from the jar");
            }
            LogManager.getLogManager().readConfiguration(configuration);
            String charset = PlatformText.orUtf8(Charset.defaultCharset()).name();
            for (Handler handler : Logger.getLogger("").getHandlers()) {
                handler.setEncoding(charset);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        level(environment).ifPresent(ProcessLog::setLevel);
        setFormat(environment.getOrDefault(FORMAT, ""));
    }

    /** Applies the log settings of a member, which may come from a file or from flags. */
    public static void configure(ParsedOptions.Log settings) {
        if (!isConfiguredElsewhere()) {
            Optional.ofNullable(LEVELS.get(settings.level())).ifPresent(ProcessLog::setLevel);
            setFormat(settings.format());
        }
    }

    /**
     * Adds the name of the member that this process runs to each later line, if the format
     * has fields.
     */
    public static void member(String name) {
        handlers().forEach(handler -> {
            if (handler.getFormatter() instanceof JsonLine lines) {
                lines.member(name);
            }
        });
    }

    private static void setFormat(String format) {
        boolean json = format.toLowerCase(Locale.ROOT).equals(JSON);
        handlers()
                .filter(handler -> json != handler.getFormatter() instanceof JsonLine)
                .forEach(handler -> handler.setFormatter(json ? new JsonLine() : new LogLine()));
    }

    private static Stream<Handler> handlers() {
        return Stream.of(Logger.getLogger("").getHandlers());
    }

    /**
     * Logs only warnings and errors, for a command whose output is for people; unless the user has
     * set a level.
     */
    public static void quiet(Map<String, String> environment) {
        if (!isConfiguredElsewhere() && level(environment).isEmpty()) {
            setLevel(Level.WARNING);
        }
    }

    /** Turns off the log for all loggers; unless the user has set a level. */
    public static void silence(Map<String, String> environment) {
        if (!isConfiguredElsewhere() && level(environment).isEmpty()) {
            handlers().forEach(handler -> handler.setLevel(Level.OFF));
        }
    }

    /**
     * Returns the level that the variable names. An unknown word is ignored, because a wrong log
     * level is no reason not to start.
     */
    public static Optional<Level> level(Map<String, String> environment) {
        String word = Words.logLevel(environment.getOrDefault(LEVEL, ""));
        return Optional.ofNullable(LEVELS.get(word));
    }

    /** Sets the level of our loggers. Libraries get it too, but never a level below WARNING. */
    private static void setLevel(Level level) {
        Ours.LOGGER.setLevel(level);
        Logger.getLogger("").setLevel(level.intValue() > Level.WARNING.intValue() ? level : Level.WARNING);
    }

    /**
     * Keeps a reference to our logger, because the JDK forgets the level of a logger that is not
     * referenced. In its own class, so that the logger is created only on first use.
     */
    private static final class Ours {
        static final Logger LOGGER = Logger.getLogger("dev.carabiner");
    }

    private static void uncaught(Thread thread, Throwable bug) {
        System.getLogger(ProcessLog.class.getName())
                .log(System.Logger.Level.ERROR, "uncaught in thread " + thread.getName(), bug);
    }

    private static boolean isConfiguredElsewhere() {
        return System.getProperty("java.util.logging.config.file") != null
                || System.getProperty("java.util.logging.config.class") != null;
    }
}
