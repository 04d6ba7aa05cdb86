package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;

/** The empty arguments of {@code ring.get}, {@code members.list} and {@code cluster.get}. */
public record NoArgs() {
    /**
     * Accepts only an empty object.
     *
     * @throws OperationFailure {@code bad_request} if it has any field
     */
    public static NoArgs parse(JsonObject json) {
        Arguments.none(json);
        return new NoArgs();
    }
}
