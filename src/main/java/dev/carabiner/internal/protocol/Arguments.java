package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.Ascii;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one request, read strictly. Each reader returns the value, or empty if the field
 * is missing or null, or throws the {@code bad_request} for the caller.
 */
final class Arguments {
    private static final int LABEL_LIMIT = 256;

    private final JsonObject json;

    private Arguments(JsonObject json) {
        this.json = json;
    }

    /** Accepts arguments with these fields and no others. */
    static Arguments of(JsonObject json, String... fields) {
        refuseOthers(json, Arrays.asList(fields));
        return new Arguments(json);
    }

    /** The lock that the arguments name, whatever other fields they have. */
    static LockName lockIn(JsonObject json) {
        return new Arguments(json).lock();
    }

    /** Refuses any argument. */
    static void none(JsonObject json) {
        refuseOthers(json, List.of());
    }

    private static void refuseOthers(JsonObject json, List<String> known) {
        for (String field : json.fieldNames()) {
            if (!known.contains(field)) {
                String expected = known.isEmpty() ? "no arguments" : "one of " + String.join(", ", known);
                throw BadRequests.unknown(field, "field", expected);
            }
        }
    }

    boolean has(String field) {
        return json.getValue(field) != null;
    }

    /** Refuses null in a field whose absence would widen the request. */
    void refuseNull(String field, String expected) {
        if (json.containsKey(field) && !has(field)) {
            throw BadRequests.of(field, null, expected);
        }
    }

    LockName lock() {
        String name = text("lock", LockName.MAX_BYTES).orElseThrow(() -> BadRequests.missing("lock", "a lock name"));
        return checked("lock", LockName::new, name);
    }

    /** The same, for a name that did not come as JSON. */
    static LockName lock(@Nullable String name) {
        if (name == null) {
            throw BadRequests.of("lock", null, "a string");
        }
        return checked("lock", LockName::new, text("lock", name, LockName.MAX_BYTES));
    }

    Optional<LeaseId> optionalLeaseId() {
        return text("leaseId", LeaseId.MAX_LENGTH).map(id -> checked("leaseId", LeaseId::new, id));
    }

    LeaseId leaseId() {
        return optionalLeaseId().orElseThrow(() -> BadRequests.missing("leaseId", "the id of a lease"));
    }

    /** Any string of valid Unicode, up to this many UTF-16 units. */
    Optional<String> text(String field, int maxLength) {
        if (!has(field)) {
            return Optional.empty();
        }
        Object value = json.getValue(field);
        if (!(value instanceof String text)) {
            throw BadRequests.of(field, value, "a string");
        }
        return Optional.of(text(field, text, maxLength));
    }

    private static String text(String field, String text, int maxLength) {
        if (text.length() > maxLength) {
            throw BadRequests.because(field, text.length() + " characters", "at most " + maxLength);
        }
        if (!Ascii.isPrintable(text) && text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            // A lone surrogate has no UTF-8 form, so a register would return another text.
            throw BadRequests.because(field, "an unpaired surrogate", "valid Unicode");
        }
        return text;
    }

    /** Text for people: no control characters, at most 256 UTF-16 units. */
    Optional<String> label(String field) {
        return text(field, LABEL_LIMIT).map(text -> label(field, text));
    }

    /** The same, for a value that did not come as JSON. */
    static String label(String field, String text) {
        if (!Ascii.isPrintable(text(field, text, LABEL_LIMIT))
                && text.codePoints().anyMatch(Character::isISOControl)) {
            throw BadRequests.because(field, "a control character", "none");
        }
        return text;
    }

    boolean flag(String field) {
        Object value = json.getValue(field);
        if (value != null && !(value instanceof Boolean)) {
            throw BadRequests.of(field, value, "true or false");
        }
        return Boolean.TRUE.equals(value);
    }

    Optional<Long> integer(String field, long min, long max) {
        return has(field) ? Optional.of(integer(field, json.getValue(field), min, max)) : Optional.empty();
    }

    static long integer(String field, @Nullable Object value, long min, long max) {
        return WholeNumber.of(value)
                .filter(number -> number >= min && number <= max)
                .orElseThrow(() -> BadRequests.outOfRange(field, value, "an integer, ", min, max));
    }

    /** The fencing token of the grant that the request refers to. */
    Optional<FencingToken> token() {
        return integer("token", 1, FencingToken.MAX).map(FencingToken::new);
    }

    /** A list of at most this many fencing tokens; empty if the field is missing. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<FencingToken> tokens(String field, int most) {
        if (!has(field)) {
            return List.of();
        }
        String expected = "a list of 1 to " + most + " fencing tokens";
        JsonArray values = array(field, expected);
        if (values.isEmpty() || values.size() > most) {
            throw BadRequests.because(field, values.size() + " values", expected);
        }
        List<FencingToken> tokens = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            Object value = values.getValue(i);
            String kind = "a fencing token, an integer, ";
            String element = field + "[" + i + "]";
            tokens.add(WholeNumber.of(value)
                    .filter(number -> number >= 1 && number <= FencingToken.MAX)
                    .map(FencingToken::new)
                    .orElseThrow(() -> BadRequests.outOfRange(element, value, kind, 1, FencingToken.MAX)));
        }
        return tokens;
    }

    Optional<Duration> millis(String field, Duration min, Duration max) {
        return has(field) ? Optional.of(millis(field, json.getValue(field), min, max)) : Optional.empty();
    }

    static Duration millis(String field, @Nullable Object value, Duration min, Duration max) {
        return WholeNumber.of(value)
                .filter(millis -> millis >= min.toMillis() && millis <= max.toMillis())
                .map(Duration::ofMillis)
                .orElseThrow(() -> BadRequests.outOfRange(
                        field, value, "an integer, milliseconds, ", min.toMillis(), max.toMillis()));
    }

    <E extends Enum<E>> Optional<E> choice(String field, E[] choices, Function<E, String> label) {
        if (!has(field)) {
            return Optional.empty();
        }
        Object value = json.getValue(field);
        for (E choice : choices) {
            if (value instanceof String word && label.apply(choice).equals(word.toLowerCase(Locale.ROOT))) {
                return Optional.of(choice);
            }
        }
        throw BadRequests.of(
                field,
                value,
                String.join(" | ", Arrays.stream(choices).map(label).toList()));
    }

    Optional<JsonObject> object(String field) {
        if (!has(field)) {
            return Optional.empty();
        }
        Object value = json.getValue(field);
        if (value instanceof JsonObject object) {
            return Optional.of(object);
        }
        throw BadRequests.of(field, value, "an object");
    }

    JsonArray array(String field, String expected) {
        if (!has(field)) {
            throw BadRequests.missing(field, expected);
        }
        Object value = json.getValue(field);
        if (value instanceof JsonArray array) {
            return array;
        }
        throw BadRequests.of(field, value, expected);
    }

    /** Parses with a value type, whose messages have the usual form and are passed on. */
    static <T> T checked(String field, Function<String, T> type, String text) {
        try {
            return type.apply(text);
        } catch (IllegalArgumentException refused) {
            throw BadRequests.about(field, String.valueOf(refused.getMessage()));
        }
    }
}
