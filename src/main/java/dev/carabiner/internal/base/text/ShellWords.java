package dev.carabiner.internal.base.text;

import java.util.regex.Pattern;

/** Writes the arguments of commands that people copy into a POSIX shell. */
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.,:/@%+-]+");

    private ShellWords() {}

    /** Returns a word that a shell reads as exactly this text. */
    public static String quote(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
