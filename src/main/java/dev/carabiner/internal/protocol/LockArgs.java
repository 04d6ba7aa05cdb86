package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;

/** The arguments of {@code lock.get}. */
public record LockArgs(LockName lock) {
    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static LockArgs parse(JsonObject json) {
        return new LockArgs(Arguments.of(json, "lock").lock());
    }

    /**
     * The lock that a request concerns, whatever other arguments it has.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static LockName lockIn(JsonObject json) {
        return Arguments.lockIn(json);
    }
}
