package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.json.JsonObject;

/** The result of {@code lock.acquire}. */
public final class Granted {
    private Granted() {}

    public static JsonObject toJson(Grant grant) {
        LeaseRequest request = grant.request();
        return new JsonObject()
                .put("lock", request.key().lock().value())
                .put("leaseId", request.key().leaseId().value())
                .put("token", grant.token().value())
                .put("mode", request.mode().label())
                .put("permits", request.permits())
                .put("ttl", grant.ttlMillis())
                .put("holder", request.holder())
                .put("waited", grant.waitedMillis());
    }
}
