package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;

/**
 * The result of {@code lock.release}. The other outcome is the error {@code lost}.
 *
 * @param token of the grant that this ended
 */
public record Released(LockName lock, LeaseId leaseId, long token) {
    public JsonObject toJson() {
        return new JsonObject()
                .put("lock", lock.value())
                .put("leaseId", leaseId.value())
                .put("token", token)
                .put("released", true);
    }
}
