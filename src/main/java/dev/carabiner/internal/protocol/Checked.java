package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;

/**
 * The result of {@code lock.check}. The third outcome, a token that a newer one has replaced, is
 * the error {@code stale}.
 *
 * @param token the token that was checked
 * @param current whether a live lease has this token
 * @param newest the newest token granted, or an upper bound of it while the lock is free
 */
public record Checked(LockName lock, long token, boolean current, long newest) {
    public JsonObject toJson() {
        return new JsonObject()
                .put("lock", lock.value())
                .put("token", token)
                .put("current", current)
                .put("newest", newest);
    }
}
