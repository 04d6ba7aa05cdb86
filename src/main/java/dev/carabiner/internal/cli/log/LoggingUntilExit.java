package dev.carabiner.internal.cli.log;

import java.util.logging.LogManager;

/**
 * A log manager that keeps working until the process ends. The JDK's own closes all handlers as
 * soon as the process is told to stop, while a member that hands over its work still has something
 * to log. Public for {@code java.util.logging}, which finds it by name.
 */
public final class LoggingUntilExit extends LogManager {
    /**
     * Does nothing. The JDK calls this only at shutdown and when it reads a first configuration.
     */
    @Override
    public void reset() {}
}
