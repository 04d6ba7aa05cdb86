package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.util.OptionalLong;

/**
 * The arguments of an operation on a counter. The parsers are strict, and throw {@code bad_request}.
 *
 * @param expected writes {@code value} if the counter has this value; empty: adds {@code value}
 */
public record CounterArgs(String counter, OptionalLong expected, long value) {
    private static final String COUNTER = "counter";
    private static final String NAME_RULE =
            "1 to " + LockName.MAX_BYTES + " bytes of UTF-8 with no control character, and neither . nor ..";

    /** Parses {@code counter.get}, which adds 0. */
    public static CounterArgs parseGet(JsonObject json) {
        var _ = Arguments.of(json, COUNTER);
        return new CounterArgs(counterIn(json), OptionalLong.empty(), 0);
    }

    public static CounterArgs parseAdd(JsonObject json) {
        Arguments args = Arguments.of(json, COUNTER, "delta");
        return new CounterArgs(counterIn(json), OptionalLong.empty(), number(args, "delta"));
    }

    public static CounterArgs parseCompareAndSet(JsonObject json) {
        Arguments args = Arguments.of(json, COUNTER, "expected", "value");
        return new CounterArgs(counterIn(json), OptionalLong.of(number(args, "expected")), number(args, "value"));
    }

    /** The counter that a request concerns, whatever other arguments it has. */
    public static String counterIn(JsonObject json) {
        Object value = json.getValue(COUNTER);
        if (value == null) {
            throw BadRequests.missing(COUNTER, "the name of a counter");
        }
        if (!(value instanceof String name)) {
            throw BadRequests.of(COUNTER, value, "a string");
        }
        try {
            return new LockName(name).value();
        } catch (IllegalArgumentException refused) {
            throw BadRequests.of(COUNTER, name, NAME_RULE);
        }
    }

    /** The failure of a change that may have been applied. It is not 408 or 503, which HTTP libraries repeat. */
    public static OperationFailure outcomeUnknown(String why) {
        return new OperationFailure(ErrorCode.INTERNAL, "the counter may or may not have been changed: " + why);
    }

    private static long number(Arguments args, String field) {
        return args.integer(field, Long.MIN_VALUE, Long.MAX_VALUE)
                .orElseThrow(() -> BadRequests.missing(field, "an integer of 64 bits"));
    }
}
