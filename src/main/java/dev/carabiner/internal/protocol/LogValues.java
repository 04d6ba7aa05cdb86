package dev.carabiner.internal.protocol;

import dev.carabiner.internal.base.text.OwnJson;

/** Writes a text of a caller as one JSON string, which can add no line and no value to a log. */
public final class LogValues {
    private static final int LONGEST = 600;

    private LogValues() {}

    public static String quote(String text) {
        return OwnJson.text(plain(text, LONGEST));
    }

    /** Only replaces what could add or hide a line, for text that has quotes of its own. */
    public static String plain(String text) {
        return plain(text, text.length());
    }

    private static String plain(String text, int longest) {
        StringBuilder clean = new StringBuilder();
        text.codePoints().limit(longest).forEach(c -> clean.appendCodePoint(BadRequests.prints(c) ? c : 0xFFFD));
        return clean.toString();
    }
}
