package dev.carabiner.internal.protocol;

import dev.carabiner.internal.base.text.OwnJson;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut for the JSON of nearly all acquires, renewals and releases, and of their responses.
 * Setting up Jackson for each of these small messages takes longer than reading it.
 *
 * <p>An object is <i>plain</i> if it has no white space, and its values are booleans, integers from
 * 0, printable ASCII strings that need no escape, or, in the outermost object, other plain objects.
 * This class decides nothing about any other text, so all refusals come from the full parser.
 */
public final class PlainJson {
    /** Longer texts gain nothing, and could pass a limit of the full parser. */
    private static final int LENGTH_LIMIT = 1 << 10;

    /** Each number with so many digits fits into a long. */
    private static final int DIGIT_LIMIT = 18;

    private final String text;
    private int at;

    private PlainJson(String text) {
        this.text = text;
    }

    /** Parses a plain object as the full parser would; empty for any other text. */
    public static Optional<JsonObject> read(String text) {
        if (text.length() > LENGTH_LIMIT) {
            return Optional.empty();
        }
        PlainJson reader = new PlainJson(text);
        JsonObject object = reader.object(true);
        return reader.at == text.length() ? Optional.ofNullable(object) : Optional.empty();
    }

    /** Returns the same text as {@link OwnJson#text}. */
    public static String write(JsonObject object) {
        StringBuilder text = new StringBuilder(256);
        return append(text, object, true) ? text.toString() : OwnJson.text(object);
    }

    private static boolean append(StringBuilder text, JsonObject object, boolean isOutermost) {
        text.append('{');
        boolean isFirst = true;
        for (Map.Entry<String, Object> field : object.getMap().entrySet()) {
            if (!append(isFirst ? text : text.append(','), field.getKey())) {
                return false;
            }
            isFirst = false;
            text.append(':');
            Object value = field.getValue();
            if (value instanceof Long || value instanceof Integer) {
                text.append(((Number) value).longValue());
            } else if (value instanceof Boolean flag) {
                text.append(flag.booleanValue());
            } else if (value instanceof JsonObject inner) {
                if (!isOutermost || !append(text, inner, false)) {
                    return false;
                }
            } else if (!append(text, value)) {
                return false;
            }
        }
        text.append('}');
        return true;
    }

    private static boolean append(StringBuilder text, @Nullable Object value) {
        if (value instanceof String string && plainUntil(string, 0) == string.length()) {
            text.append('"').append(string).append('"');
            return true;
        }
        return false;
    }

    /** Returns the index of the first character that may not stand in a plain string. */
    private static int plainUntil(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return i;
            }
        }
        return text.length();
    }

    // Each of the following methods returns null if the text is not plain.

    private @Nullable JsonObject object(boolean isOutermost) {
        if (!skip('{')) {
            return null;
        }
        JsonObject object = new JsonObject();
        if (skip('}')) {
            return object;
        }
        do {
            String name = string();
            Object value = name != null && skip(':') ? value(isOutermost) : null;
            if (value == null || object.getMap().put(name, value) != null) {
                return null;
            }
        } while (skip(','));
        return skip('}') ? object : null;
    }

    private @Nullable Object value(boolean mayBeObject) {
        return switch (peek()) {
            case '"' -> string();
            case '{' -> mayBeObject ? object(false) : null;
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            default -> number();
        };
    }

    private @Nullable String string() {
        if (!skip('"')) {
            return null;
        }
        int start = at;
        at = plainUntil(text, start);
        return skip('"') ? text.substring(start, at - 1) : null;
    }

    private @Nullable Boolean word(String word, boolean value) {
        if (!text.startsWith(word, at)) {
            return null;
        }
        at += word.length();
        return value;
    }

    private @Nullable Number number() {
        int start = at;
        long number = 0;
        while (peek() >= '0' && peek() <= '9') {
            number = 10 * number + (text.charAt(at++) - '0');
        }
        int digits = at - start;
        if (digits == 0 || digits > DIGIT_LIMIT || (digits > 1 && text.charAt(start) == '0')) {
            return null;
        }
        if (number <= Integer.MAX_VALUE) {
            return (int) number;
        }
        return number;
    }

    private boolean skip(char expected) {
        boolean isThere = peek() == expected;
        at += isThere ? 1 : 0;
        return isThere;
    }

    /** Returns the next character, or 0 at the end. */
    private char peek() {
        return at < text.length() ? text.charAt(at) : 0;
    }
}
