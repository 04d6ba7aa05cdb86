package dev.carabiner.internal.protocol;

import dev.carabiner.internal.lock.rules.LeaseId;
import dev.carabiner.internal.lock.rules.LockMode;
import dev.carabiner.internal.lock.rules.LockName;
import io.vertx.core.json.JsonObject;

/** The result of {@code lock.downgrade}. */
public record Downgraded(LockName lock, LeaseId leaseId, long token) {
    public JsonObject toJson() {
        return new JsonObject()
                .put("lock", lock.value())
                .put("leaseId", leaseId.value())
                .put("token", token)
                .put("mode", LockMode.SHARED.label());
    }
}
