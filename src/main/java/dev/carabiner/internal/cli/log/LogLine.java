package dev.carabiner.internal.cli.log;

import dev.carabiner.internal.base.log.SystemdJournal;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Formats a log record as one line: time, level, logger and message. A stack trace follows only for
 * errors, which are bugs, and for debug records. Public for {@code java.util.logging}, which finds
 * it by name.
 */
public final class LogLine extends Formatter {
    // UTC, so that logs of members on different hosts can be compared.
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

    @Override
    public String format(LogRecord entry) {
        StringBuilder line = new StringBuilder(160);
        TIME.formatTo(entry.getInstant(), line);
        line.append(String.format(" %-5s %s: ", LogText.word(entry.getLevel()), lastPart(entry.getLoggerName())));
        line.append(oneLine(formatMessage(entry)));
        Throwable thrown = entry.getThrown();
        if (thrown != null && needsTrace(entry.getLevel())) {
            trace(line, thrown);
        } else {
            for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
                line.append(" | ").append(oneLine(cause.toString()));
            }
        }
        return SystemdJournal.withPriority(
                entry.getLevel(), line.append(System.lineSeparator()).toString());
    }

    private static boolean needsTrace(Level level) {
        return level.intValue() >= Level.SEVERE.intValue() || level.intValue() < Level.INFO.intValue();
    }

    private static String lastPart(@Nullable String logger) {
        return logger == null ? "-" : logger.substring(logger.lastIndexOf('.') + 1);
    }

    private static String oneLine(@Nullable String text) {
        return text == null ? "" : LogText.escaped(LogText.discreet(text.strip().replaceAll("\\s*\\R\\s*", " / ")));
    }

    /**
     * Appends a stack trace. Each of its lines is indented, so that no exception message can look
     * like a line of the log.
     */
    private static void trace(StringBuilder line, Throwable thrown) {
        LogText.discreet(LogText.trace(thrown))
                .lines()
                .forEach(part ->
                        line.append(System.lineSeparator()).append('\t').append(LogText.escaped(part.stripLeading())));
    }
}
