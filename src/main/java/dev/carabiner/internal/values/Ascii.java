package dev.carabiner.internal.values;

/** Detects printable ASCII, so that most names can skip the slower checks for Unicode. */
public final class Ascii {
    private Ascii() {}

    /** Whether all characters lie between the space and the tilde. */
    public static boolean isPrintable(String text) {
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            if (character < ' ' || character > '~') {
                return false;
            }
        }
        return true;
    }
}
