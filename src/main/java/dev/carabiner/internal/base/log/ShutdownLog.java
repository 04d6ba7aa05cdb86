package dev.carabiner.internal.base.log;

import java.util.logging.Logger;

/** Logs what must be seen even after SIGTERM, when a shutdown hook of the JDK has removed all handlers of its log. */
public final class ShutdownLog {
    private ShutdownLog() {}

    /** Also prints a warning to standard error if the JDK's log has ended. */
    public static void log(System.Logger logger, System.Logger.Level level, String message) {
        logger.log(level, message);
        if (level == System.Logger.Level.WARNING
                && isShuttingDown()
                && Logger.getLogger("").getHandlers().length == 0) {
            System.err.println("WARNING: " + message);
        }
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException inProgress) {
            return true;
        }
    }
}
