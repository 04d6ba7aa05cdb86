package dev.carabiner.internal.protocol;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads an integer from a JSON value, however the client wrote it. Some languages have no integers,
 * and send 5000 as {@code 5000.0} or {@code 5e3}.
 */
public final class WholeNumber {
    /** From this magnitude on, a double may differ from the integer that the client wrote. */
    private static final double INEXACT = 0x1p53;

    private WholeNumber() {}

    /** Returns the value as a long; empty if it is not exactly one. */
    public static Optional<Long> of(@Nullable Object value) {
        if (value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte) {
            return Optional.of(((Number) value).longValue());
        }
        if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue();
            boolean exact = Math.abs(number) < INEXACT && number == Math.rint(number); // False for NaN.
            return exact ? Optional.of((long) number) : Optional.empty();
        }
        if (value instanceof BigInteger big && big.bitLength() < Long.SIZE) {
            return Optional.of(big.longValue());
        }
        return value instanceof BigDecimal decimal ? of(decimal) : Optional.empty();
    }

    // Only the event bus brings these, from callers in this process.
    private static Optional<Long> of(BigDecimal decimal) {
        try {
            return Optional.of(decimal.longValueExact());
        } catch (ArithmeticException fractionOrTooLarge) {
            return Optional.empty();
        }
    }
}
