package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** Creates the failures for malformed input, all in one form: {@code field: value (expected: ...)}. */
public final class BadRequests {
    /** How many UTF-16 units of a value to show: enough to recognise it, too few to flood a log. */
    private static final int SHOWN_LIMIT = 64;

    private BadRequests() {}

    /** A {@code bad_request} that shows the value, cut at 64 characters. */
    public static OperationFailure of(String field, @Nullable Object value, String expected) {
        return because(field, shown(value), expected);
    }

    public static OperationFailure missing(String field, String expected) {
        return because(field, "missing", expected);
    }

    /** A {@code bad_request} with a description, for a value that would explain little. */
    public static OperationFailure because(String field, String what, String expected) {
        return about(printable(field), printable(field) + ": " + what + " (expected: " + expected + ")");
    }

    /** Refuses an unknown name; {@code kind} is a word such as "field" or "query parameter". */
    public static OperationFailure unknown(String field, String kind, String expected) {
        OperationFailure failure = because(field, "unknown " + kind, expected);
        failure.details().put(ErrorDetails.UNKNOWN, true);
        return failure;
    }

    /** Refuses a number; {@code kind} precedes the bounds in the message, as "an integer, ". */
    public static OperationFailure outOfRange(String field, @Nullable Object value, String kind, long min, long max) {
        OperationFailure failure = of(field, value, kind + min + " to " + max);
        failure.details().put(ErrorDetails.MIN, min).put(ErrorDetails.MAX, max);
        return failure;
    }

    /** Returns the failure of a field as that of a field within {@code parent}. */
    static OperationFailure within(String parent, OperationFailure failure) {
        JsonObject details = failure.details().copy();
        details.put(ErrorDetails.FIELD, parent + "." + details.getString(ErrorDetails.FIELD));
        return new OperationFailure(failure.code(), parent + "." + failure.getMessage(), details);
    }

    public static OperationFailure about(String field, String message) {
        return new OperationFailure(ErrorCode.BAD_REQUEST, message, JsonObject.of(ErrorDetails.FIELD, field));
    }

    /** The first 64 characters of a text, with those replaced that disturb a terminal or log. */
    public static String printable(String text) {
        return printable(text, SHOWN_LIMIT);
    }

    /** The same with another limit, for a text that is a sentence and not a value. */
    public static String printable(String text, int limit) {
        boolean cut = text.length() > limit;
        // If the cut splits a surrogate pair, the remaining half is replaced as unprintable.
        String head = cut ? text.substring(0, limit) : text;
        StringBuilder shown = new StringBuilder(head.length() + 1);
        head.codePoints().map(c -> prints(c) ? c : 0xFFFD).forEach(shown::appendCodePoint);
        return cut ? shown.append('…').toString() : shown.toString();
    }

    private static String shown(@Nullable Object value) {
        if (value == null) {
            return "null";
        }
        if (value instanceof CharSequence text) {
            return '"' + printable(text.toString()) + '"';
        }
        if (value instanceof JsonObject) {
            return "an object";
        }
        if (value instanceof JsonArray) {
            return "an array";
        }
        return printable(value.toString());
    }

    static boolean prints(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
