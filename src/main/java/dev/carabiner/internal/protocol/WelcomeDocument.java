package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The data of the event {@code welcome}, which a member sends to a new WebSocket client.
 *
 * @param cluster the name of the cluster
 * @param member the name of this member
 * @param voters the names of the members that keep the registers
 * @param bounds the bounds of times in lock requests
 * @param others the URLs of the other members' gateways
 */
public record WelcomeDocument(
        String cluster, String member, List<String> voters, LockBounds bounds, List<String> others) {
    /** The field that names the member that owns all locks, and its feature. It is absent while they are spread. */
    public static final String OWNER = "owner";

    /** The field with the URLs of the other members, and the event that has this field after a change. */
    public static final String MEMBERS = "members";

    /** A client that wants that event offers this as a further subprotocol. */
    public static final String MEMBERS_SUBPROTOCOL = "carabiner.members";

    /** What a member announces. A client may test for any of these, so none can be dropped. */
    public static final List<String> FEATURES = List.of(
            Op.LOCK_RENEW_ALL.label(),
            Op.LOCK_NAMES.label(),
            AcquireArgs.HOLDING,
            OWNER,
            Op.ENTITY_REQUEST.label(),
            Op.ENTITY_HOSTS.label(),
            Op.CLUSTER_HEALTH.label(),
            Op.COUNTER_GET.label(),
            Op.COUNTER_ADD.label(),
            Op.COUNTER_COMPARE_AND_SET.label(),
            RenewalTimeout.FEATURE);

    public WelcomeDocument {
        voters = List.copyOf(voters);
        others = List.copyOf(others);
    }

    public static boolean offers(JsonObject welcome, String feature) {
        return welcome.getValue("features") instanceof JsonArray features && features.contains(feature);
    }

    public static Optional<Long> ttlMaxMillis(JsonObject welcome) {
        return WholeNumber.of(welcome.getValue("ttl") instanceof JsonObject ttl ? ttl.getValue("max") : null);
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("member", member)
                .put("cluster", cluster)
                .put("voters", new JsonArray(voters))
                .put(
                        "ttl",
                        new JsonObject()
                                .put("default", bounds.ttlDefault().toMillis())
                                .put("min", bounds.ttlMin().toMillis())
                                .put("max", bounds.ttlMax().toMillis()))
                .put("wait", new JsonObject().put("max", bounds.waitMax().toMillis()))
                .put(MEMBERS, new JsonArray(others));
    }
}
