package dev.carabiner.internal.values;

/**
 * The id that a holder chooses for its lease: 1 to 128 printable characters. The owner uses it to
 * recognize a retry.
 */
public record LeaseId(String value) {
    /** The longest id, in UTF-16 units. */
    public static final int MAX_LENGTH = 128;

    public LeaseId {
        if (value.isEmpty() || value.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "leaseId: " + value.length() + " characters (expected: 1 to " + MAX_LENGTH + ")");
        }
        if (!Ascii.isPrintable(value) && !value.codePoints().allMatch(LeaseId::isPrintable)) {
            throw new IllegalArgumentException("leaseId: a non-printable character (expected: printable only)");
        }
    }

    /** Whether the character is printable: no terminal or log treats it as a control code. */
    public static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    @Override
    public String toString() {
        return value;
    }
}
