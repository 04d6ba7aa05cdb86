package dev.carabiner.internal.protocol;

import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the details of an error. Some stand only in its message: the figures of members up to 0.2.0,
 * the limit in an owner's refusal, and the reason of a {@code lost}. {@code ReleasedErrorTextsTest}
 * pins those words.
 */
public record ErrorDetails(JsonObject json) {
    static final String FIELD = "field";
    static final String UNKNOWN = "unknown";
    static final String MIN = "min";
    static final String MAX = "max";
    private static final String LIMIT = "limit";
    private static final Pattern LIMIT_IN_USE = Pattern.compile("mode permit and limit (\\d{1,18})$");
    private static final Pattern BAD_FIELD =
            Pattern.compile("(\\w+):( unknown field)?.*?(?: (\\d{1,18}) to (\\d{1,18})\\))?");

    public static ErrorDetails of(Throwable failure) {
        JsonObject sent = failure instanceof OperationFailure error
                ? error.details()
                : failure instanceof LockException error ? error.details() : new JsonObject();
        boolean stated = sent.containsKey(FIELD) || sent.containsKey(LIMIT);
        return new ErrorDetails(stated ? sent : inMessage(String.valueOf(failure.getMessage())));
    }

    /** Returns the details of a {@code conflict}. An owner sends its coordinator only the message. */
    public static JsonObject ofConflict(String message) {
        Matcher inUse = LIMIT_IN_USE.matcher(message);
        return inUse.find() ? JsonObject.of(LIMIT, Long.valueOf(inUse.group(1))) : new JsonObject();
    }

    /** Whether a {@code lost} says that the lease has expired, and was not ended by anybody. */
    public static boolean isExpiry(Throwable lost) {
        return String.valueOf(lost.getMessage()).endsWith(" has ended: expired");
    }

    private static JsonObject inMessage(String message) {
        Matcher bad = BAD_FIELD.matcher(message);
        if (!bad.matches()) {
            return ofConflict(message);
        }
        JsonObject json = JsonObject.of(FIELD, bad.group(1), UNKNOWN, bad.group(2) != null);
        return bad.group(3) == null
                ? json
                : json.put(MIN, Long.valueOf(bad.group(3))).put(MAX, Long.valueOf(bad.group(4)));
    }

    public boolean isAbout(String field) {
        return field.equals(json.getValue(FIELD));
    }

    public boolean isUnknown(String field) {
        return isAbout(field) && Boolean.TRUE.equals(json.getValue(UNKNOWN));
    }

    public Optional<Long> min(String field) {
        return WholeNumber.of(json.getValue(MIN)).filter(min -> isAbout(field));
    }

    public Optional<Long> max(String field) {
        return WholeNumber.of(json.getValue(MAX)).filter(max -> isAbout(field));
    }

    /** The limit of permits with which the lock is in use. */
    public Optional<Long> limit() {
        return WholeNumber.of(json.getValue(LIMIT));
    }
}
