package dev.carabiner.internal.mapping;

import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.WholeNumber;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The shapes of values that contain no others. */
final class PlainShapes {
    static final Shape NOTHING = new Shape() {
        @Override
        public @Nullable Object write(@Nullable Object value, int depth) {
            return null;
        }

        @Override
        public @Nullable Object read(@Nullable Object json, int depth) {
            return null;
        }
    };

    /** Bounds the digits and the exponent of a decimal: arithmetic with 1e999999999 takes minutes. */
    private static final int DECIMAL_LIMIT = 1_000;

    private static final Pattern TIME_WITHOUT_SECONDS = Pattern.compile("T\\d\\d:\\d\\d[Z+-]");
    private static final Pattern DIGITS = Pattern.compile("-?[0-9]{1,19}");

    private static final Shape BOOLEAN = same("true or false", json -> json instanceof Boolean ? json : null);
    private static final Shape LONG =
            same("an integer, " + Long.MIN_VALUE + " to " + Long.MAX_VALUE, PlainShapes::whole);
    private static final Shape INT = same(
            "an integer, " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE,
            json -> WholeNumber.of(json)
                    .filter(number -> number == number.intValue())
                    .map(Long::intValue)
                    .orElse(null));
    private static final Shape DOUBLE = same("a finite number that fits a double", PlainShapes::real);

    private static final Map<Class<?>, Shape> BY_TYPE = Map.ofEntries(
            Map.entry(boolean.class, BOOLEAN),
            Map.entry(Boolean.class, BOOLEAN),
            Map.entry(int.class, INT),
            Map.entry(Integer.class, INT),
            Map.entry(long.class, LONG),
            Map.entry(Long.class, LONG),
            Map.entry(double.class, DOUBLE),
            Map.entry(Double.class, DOUBLE),
            Map.entry(String.class, same("a string of valid Unicode", PlainShapes::string)),
            Map.entry(UUID.class, text("a UUID", PlainShapes::uuid)),
            Map.entry(Instant.class, text("a time such as 2026-01-31T12:00:00Z", PlainShapes::instant)),
            Map.entry(LocalDate.class, text("a date such as 2026-01-31", LocalDate::parse)),
            Map.entry(
                    OffsetDateTime.class,
                    text(
                            "a time such as 2026-01-31T12:00:00+01:00",
                            // Unlike toString, this keeps seconds that are zero, as RFC 3339 demands.
                            time -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format((OffsetDateTime) time),
                            OffsetDateTime::parse)),
            Map.entry(Duration.class, text("a duration such as PT1M30S", Duration::parse)),
            Map.entry(
                    byte[].class,
                    text("base64", bytes -> Base64.getEncoder().encodeToString((byte[]) bytes), PlainShapes::bytes)),
            Map.entry(
                    BigDecimal.class,
                    text(
                            "a decimal in a string, with at most " + DECIMAL_LIMIT + " digits and such an exponent",
                            PlainShapes::decimal)));

    private PlainShapes() {}

    static Optional<Shape> of(Class<?> type) {
        return type.isEnum() ? Optional.of(constants(type)) : Optional.ofNullable(BY_TYPE.get(type));
    }

    /** Each function gets no null, and returns null for a value that does not fit. */
    private record Plain(
            String expected, Function<Object, @Nullable Object> writer, Function<Object, @Nullable Object> reader)
            implements Shape {
        @Override
        public @Nullable Object write(@Nullable Object value, int depth) {
            return convert(writer, value);
        }

        @Override
        public @Nullable Object read(@Nullable Object json, int depth) {
            return convert(reader, json);
        }

        private Object convert(Function<Object, @Nullable Object> how, @Nullable Object given) {
            Object converted = given == null ? null : how.apply(given);
            if (converted == null) {
                throw Misfit.of(given, expected);
            }
            return converted;
        }
    }

    private static Shape same(String expected, Function<Object, @Nullable Object> check) {
        return new Plain(expected, check, check);
    }

    private static Shape text(String expected, Function<String, @Nullable Object> parse) {
        return text(expected, Object::toString, parse);
    }

    private static Shape text(
            String expected, Function<Object, @Nullable Object> print, Function<String, @Nullable Object> parse) {
        return new Plain(expected, print, json -> {
            try {
                return json instanceof String text ? parse.apply(text) : null;
            } catch (IllegalArgumentException | DateTimeException malformed) {
                return null;
            }
        });
    }

    private static Shape constants(Class<?> type) {
        Map<Object, Object> byName = new LinkedHashMap<>();
        Arrays.stream(type.getEnumConstants()).forEach(constant -> byName.put(((Enum<?>) constant).name(), constant));
        return new Plain(
                "one of " + byName.keySet(),
                value -> ((Enum<?>) value).name(),
                json -> json instanceof String ? byName.get(json) : null);
    }

    /** Many languages keep a 64-bit integer in a string. */
    private static @Nullable Object whole(Object json) {
        return WholeNumber.of(
                        json instanceof String text && DIGITS.matcher(text).matches() ? new BigInteger(text) : json)
                .orElse(null);
    }

    /** An integer must be the value of the double, or its shortest decimal, which JavaScript writes. */
    private static @Nullable Object real(Object json) {
        if (!(json instanceof Number number) || !Double.isFinite(number.doubleValue())) {
            return null;
        }
        double value = number.doubleValue();
        if (json instanceof Long || json instanceof BigInteger) {
            BigDecimal given = new BigDecimal(json.toString());
            if (given.compareTo(new BigDecimal(value)) != 0 && given.compareTo(BigDecimal.valueOf(value)) != 0) {
                return null;
            }
        }
        return value;
    }

    /** An unpaired surrogate has no form in UTF-8, so another member would read another text. */
    private static @Nullable Object string(Object json) {
        return json instanceof String text && EntityArgs.isUnicode(text) ? text : null;
    }

    /** Also accepts a time without seconds, as {@code OffsetDateTime.toString} writes it. */
    private static Object instant(String text) {
        return TIME_WITHOUT_SECONDS.matcher(text).find()
                ? OffsetDateTime.parse(text).toInstant()
                : Instant.parse(text);
    }

    /** Accepts both alphabets: Vert.x writes base64url, and Jackson writes plain base64. */
    private static Object bytes(String text) {
        return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
    }

    /** Compares the text, because {@code UUID.fromString} also accepts {@code 1-1-1-1-1}. */
    private static @Nullable Object uuid(String text) {
        UUID read = UUID.fromString(text);
        return read.toString().equalsIgnoreCase(text) ? read : null;
    }

    private static @Nullable Object decimal(String text) {
        if (text.length() > 2 * DECIMAL_LIMIT) {
            return null;
        }
        BigDecimal read = new BigDecimal(text);
        return read.precision() <= DECIMAL_LIMIT && Math.abs((long) read.scale()) <= DECIMAL_LIMIT ? read : null;
    }
}
