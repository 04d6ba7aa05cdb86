package dev.carabiner.internal.base.text;

import java.util.Locale;
import java.util.Set;

/** The words that YAML, JSON and their templates write for nothing, for yes and for no. */
public final class Words {
    /** Ansible and Jinja write {@code None}; Helm and Go write the last two. */
    private static final Set<String> NOTHING = Set.of("", "~", "[]", "None", "<nil>", "<no value>");

    private static final Set<String> YES = Set.of("true", "yes", "y", "on", "1");
    private static final Set<String> NO = Set.of("false", "no", "n", "off", "0");

    private Words() {}

    /** Whether the text stands for no value at all. The word {@code none} in lower case does not. */
    public static boolean isNothing(String text) {
        return NOTHING.contains(text) || text.equalsIgnoreCase("null");
    }

    public static boolean isYes(String text) {
        return YES.contains(text.toLowerCase(Locale.ROOT));
    }

    public static boolean isNo(String text) {
        return NO.contains(text.toLowerCase(Locale.ROOT));
    }

    /** Returns our word for a log level, in lower case, also from the names of SLF4J and Log4j. */
    public static String logLevel(String written) {
        String word = written.toLowerCase(Locale.ROOT);
        return switch (word) {
            case "all", "trace" -> "debug";
            case "warn" -> "warning";
            case "fatal" -> "error";
            default -> word;
        };
    }
}
