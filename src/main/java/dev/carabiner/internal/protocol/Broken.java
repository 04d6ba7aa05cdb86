package dev.carabiner.internal.protocol;

import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of {@code lock.break}.
 *
 * @param leases the broken leases: those requested that were still held
 */
public record Broken(LockName lock, List<Lease> leases) {
    public Broken {
        leases = List.copyOf(leases);
    }

    /** One broken lease, and its holder's name for people. */
    public record Lease(long token, String holder) {}

    /** {@code {lock, broken: [{token, holder}]}}. */
    public JsonObject toJson() {
        JsonArray broken = new JsonArray();
        leases.forEach(
                lease -> broken.add(new JsonObject().put("token", lease.token()).put("holder", lease.holder())));
        return new JsonObject().put("lock", lock.value()).put("broken", broken);
    }
}
