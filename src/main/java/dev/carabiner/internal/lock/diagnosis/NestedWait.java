package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A wait whose caller holds other leases, and releases none of them while it waits.
 *
 * @param member the id of its coordinator
 * @param serial distinguishes it from earlier waits with the same lease id at that coordinator
 */
record NestedWait(String member, long serial, LeaseRequest request, List<LockOptions.Held> holding, long waitedMillis) {
    static NestedWait from(String member, JsonObject json) {
        LeaseRequest request = new LeaseRequest(
                new LeaseKey(new LockName(json.getString("lock")), new LeaseId(json.getString("leaseId"))),
                LockMode.valueOf(json.getString("mode")),
                json.getInteger("permits"),
                json.getInteger("limit"),
                1,
                json.getString("holder"),
                LeaseRequest.NO_METADATA,
                json.getString("subject"));
        List<LockOptions.Held> holding = Surveys.objects(json, "holding")
                .map(held -> new LockOptions.Held(held.getString("lock"), held.getLong("token")))
                .toList();
        return new NestedWait(member, json.getLong("serial"), request, holding, json.getLong("waited"));
    }

    JsonObject toJson() {
        return JsonObject.of(
                        "serial",
                        serial,
                        "lock",
                        lock().value(),
                        "leaseId",
                        request.key().leaseId().value(),
                        "waited",
                        waitedMillis)
                .put("mode", request.mode().name())
                .put("permits", request.permits())
                .put("limit", request.limit())
                .put("holder", request.holder())
                .put("subject", request.subject())
                .put(
                        "holding",
                        new JsonArray(holding.stream()
                                .map(held -> JsonObject.of("lock", held.lock(), "token", held.token()))
                                .toList()));
    }

    LockName lock() {
        return request.key().lock();
    }

    String id() {
        return member + "/" + serial;
    }
}
