package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.protocol.WholeNumber;
import io.vertx.json.schema.JsonFormatValidator;
import org.jspecify.annotations.Nullable;

/**
 * Validates {@code format: int64}. JSON Schema counts 1e300 as an integer. This format accepts only
 * the numbers that an operation can read exactly as a {@code long}.
 */
final class WholeNumbers implements JsonFormatValidator {
    @Override
    public @Nullable String validateFormat(@Nullable String type, @Nullable String format, @Nullable Object value) {
        boolean other = value instanceof Number && WholeNumber.of(value).isEmpty();
        return "int64".equals(format) && other ? "not a whole number" : null;
    }
}
