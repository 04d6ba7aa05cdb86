package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The result of {@code lock.cancel}. Either way, the caller holds nothing afterwards.
 *
 * @param cancelled whether there was a lease or a wait to end
 * @param token of the grant that this ended; empty if it ended a wait, or nothing
 */
public record Cancelled(LockName lock, LeaseId leaseId, boolean cancelled, Optional<Long> token) {
    public JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("lock", lock.value())
                .put("leaseId", leaseId.value())
                .put("cancelled", cancelled);
        token.ifPresent(value -> json.put("token", value));
        return json;
    }
}
