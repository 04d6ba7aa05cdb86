package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The arguments of {@code lock.list}.
 *
 * @param prefix of the names to list; empty lists all
 * @param contains a part of the names to list, in any letter case; empty lists all
 * @param after lists only names after this one: {@code next} of the previous page
 * @param count the most documents to return, 1 to {@value #MAX_COUNT}
 */
public record ListArgs(String prefix, String contains, Optional<String> after, int count) {
    public static final int MAX_COUNT = LockName.LIST_LIMIT;

    private static final int DEFAULT_COUNT = 100;

    /** The arguments for the first page of the names that begin with {@code prefix}. */
    public static ListArgs first(String prefix) {
        return new ListArgs(prefix, "", Optional.empty(), DEFAULT_COUNT);
    }

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static ListArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "prefix", "contains", "after", "count");
        return new ListArgs(
                args.text("prefix", LockName.MAX_BYTES).orElse(""),
                args.text("contains", LockName.MAX_BYTES).orElse(""),
                args.text("after", LockName.MAX_BYTES),
                args.integer("count", 1, MAX_COUNT).map(Long::intValue).orElse(DEFAULT_COUNT));
    }
}
