package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;

/**
 * The arguments of {@code lock.history}.
 *
 * @param count the most released leases to return, and the most expired or broken ones
 */
public record HistoryArgs(LockName lock, int count) {
    public static final int MAX_COUNT = 1_000;

    private static final long DEFAULT_COUNT = 100;

    /** Parses the arguments strictly, or throws {@code bad_request}. */
    public static HistoryArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "lock", "count");
        return new HistoryArgs(
                args.lock(),
                args.integer("count", 1, MAX_COUNT).orElse(DEFAULT_COUNT).intValue());
    }
}
