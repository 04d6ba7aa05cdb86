package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;

/**
 * The arguments of {@code ring.owner}.
 *
 * @param key any string, including the empty one
 * @param replicas how many distinct members to name, 1 to {@value #MAX_REPLICAS}
 */
public record OwnerArgs(String key, int replicas) {
    /** More members than a cluster has, but few enough to keep the response small. */
    public static final int MAX_REPLICAS = 1000;

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static OwnerArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "key", "replicas");
        // The limits on frames and bodies already bound the length of a key.
        String key = args.text("key", Integer.MAX_VALUE).orElseThrow(() -> BadRequests.missing("key", "a string"));
        int replicas =
                args.integer("replicas", 1, MAX_REPLICAS).map(Long::intValue).orElse(1);
        return new OwnerArgs(key, replicas);
    }
}
