package dev.carabiner.internal.cli.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Level;
import java.util.regex.Pattern;

/**
 * Makes text safe for a log. Much of it comes from outside: names of locks, what peers sent,
 * messages of libraries that quote either. None of it may begin a line, move a cursor, or
 * reverse the reading direction. Text that looks like a credential is replaced, in case a
 * message quotes one.
 */
final class LogText {
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i:bearer|basic)\\s+[A-Za-z0-9._~+/=-]{6,}|eyJ[A-Za-z0-9_-]{4,}\\.[A-Za-z0-9_.-]+");

    /** Characters beyond U+FFFF stay, and a surrogate matches only without its partner. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}&&[\\x00-\\uffff]]");

    private LogText() {}

    /** Returns the text with credentials replaced. */
    static String discreet(String text) {
        return CREDENTIAL.matcher(text).replaceAll("[credential]");
    }

    /** Returns the text with each unsafe character written in the form {@code \}{@code u001b}. */
    static String escaped(String text) {
        return UNSAFE.matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    static String word(Level level) {
        int value = level.intValue();
        if (value >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (value >= Level.WARNING.intValue()) {
            return "WARN";
        }
        return value >= Level.INFO.intValue() ? "INFO" : "DEBUG";
    }

    static String trace(Throwable thrown) {
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace, true));
        return trace.toString().stripTrailing();
    }
}
