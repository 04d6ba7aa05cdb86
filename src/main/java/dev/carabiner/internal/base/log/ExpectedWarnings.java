package dev.carabiner.internal.base.log;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Turns single warnings of a logger of {@code java.util.logging} into debug messages. All members of
 * a JVM share the one filter that a logger can have.
 */
public final class ExpectedWarnings implements Filter {
    private final Logger logger;
    private final List<Predicate<String>> expectations = new CopyOnWriteArrayList<>();

    private ExpectedWarnings(Logger logger) {
        this.logger = logger;
    }

    /**
     * Lowers the warnings of this logger whose message is expected. Does nothing if the application
     * has given the logger a filter. May be called from any thread.
     *
     * @param expected is called on the thread that logs
     * @return takes that back
     */
    public static Runnable lower(String name, Predicate<String> expected) {
        Logger logger = JdkLoggers.keep(name);
        synchronized (logger) { // Two members may start at once.
            if (logger.getFilter() == null) {
                logger.setFilter(new ExpectedWarnings(logger));
            }
            if (!(logger.getFilter() instanceof ExpectedWarnings filter)) {
                return () -> {};
            }
            filter.expectations.add(expected);
            return () -> filter.remove(expected);
        }
    }

    /** Returns the level for a message of this logger that does not pass through {@code java.util.logging}. */
    public static Level levelOf(String name, Level level, @Nullable String message) {
        return Logger.getLogger(name).getFilter() instanceof ExpectedWarnings filter && filter.expects(level, message)
                ? Level.FINE
                : level;
    }

    private boolean expects(Level level, @Nullable String message) {
        return level.equals(Level.WARNING)
                && expectations.stream().anyMatch(expected -> expected.test(String.valueOf(message)));
    }

    /** The logger outlives this class loader, so it must not keep a filter that nobody needs. */
    private void remove(Predicate<String> expected) {
        synchronized (logger) {
            expectations.remove(expected);
            if (expectations.isEmpty() && equals(logger.getFilter())) {
                logger.setFilter(null);
            }
        }
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        if (expects(entry.getLevel(), entry.getMessage())) {
            entry.setLevel(Level.FINE);
            return logger.isLoggable(Level.FINE);
        }
        return true;
    }
}
