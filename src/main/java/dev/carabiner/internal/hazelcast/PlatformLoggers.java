package dev.carabiner.internal.hazelcast;

import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.Logger;
import com.hazelcast.logging.LoggerFactorySupport;
import dev.carabiner.internal.base.log.ExpectedWarnings;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Lets Hazelcast log through {@link System.Logger}, as all of Carabiner does. Its own adapters for SLF4J
 * and Log4j would bypass the {@link ExpectedWarnings}. Public, because Hazelcast creates it by its name.
 */
public final class PlatformLoggers extends LoggerFactorySupport {
    private static final String CLASS_PROPERTY = "hazelcast.logging.class";

    private static final List<Level> LEVELS =
            List.of(Level.FINEST, Level.FINE, Level.INFO, Level.WARNING, Level.SEVERE);

    /**
     * Makes this the factory that Hazelcast shares in this JVM, unless it has one.
     *
     * @return the type of logging with which an instance gets this factory; empty if the application has
     *     chosen another, or has started Hazelcast before
     */
    static synchronized Optional<String> install() {
        if (System.getProperty(CLASS_PROPERTY) != null) {
            return Optional.empty();
        }
        // Hazelcast takes a class only from this property, and shares the first factory that it creates.
        // If the property stayed, it would override the type in the configuration of any instance.
        String name = PlatformLoggers.class.getName();
        System.setProperty(CLASS_PROPERTY, name);
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        thread.setContextClassLoader(PlatformLoggers.class.getClassLoader());
        try {
            var _ = Logger.newLoggerFactory(null);
        } finally {
            thread.setContextClassLoader(loader);
            System.clearProperty(CLASS_PROPERTY);
        }
        return Logger.newLoggerFactory(null) instanceof PlatformLoggers ? Optional.of(name) : Optional.empty();
    }

    @Override
    protected ILogger createLogger(String name) {
        return new PlatformLogger(name);
    }

    private static System.Logger.Level toPlatform(Level level) {
        return switch (level.getName()) {
            case "FINEST" -> System.Logger.Level.TRACE;
            case "FINER", "FINE" -> System.Logger.Level.DEBUG;
            case "WARNING" -> System.Logger.Level.WARNING;
            case "SEVERE" -> System.Logger.Level.ERROR;
            default -> System.Logger.Level.INFO;
        };
    }

    private static final class PlatformLogger extends AbstractLogger {
        private final String name;
        private final System.Logger logger;

        PlatformLogger(String name) {
            this.name = name;
            this.logger = System.getLogger(name);
        }

        @Override
        public void log(Level level, String message) {
            log(level, message, null);
        }

        @Override
        public void log(Level level, String message, @Nullable Throwable thrown) {
            logger.log(toPlatform(ExpectedWarnings.levelOf(name, level, message)), message, thrown);
        }

        @Override
        @SuppressWarnings("removal") // Hazelcast's interface still requires it.
        public void log(LogEvent event) {
            LogRecord entry = event.getLogRecord();
            log(entry.getLevel(), entry.getMessage(), entry.getThrown());
        }

        @Override
        public Level getLevel() {
            return LEVELS.stream().filter(this::isLoggable).findFirst().orElse(Level.OFF);
        }

        @Override
        public boolean isLoggable(Level level) {
            return !level.equals(Level.OFF) && logger.isLoggable(toPlatform(level));
        }
    }
}
