package dev.carabiner.client;

import dev.carabiner.internal.protocol.LockEvents;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of one topic as the listeners know it: its leases, or the version of the members or the
 * ring. If a later read differs, they may have missed an event. Owned by the link's context.
 */
final class WatchedState {
    private static final String LOCK = "lock:";
    private static final String LOCKS = "locks:";

    private final String topic;
    /** For each lease, whether it is released and in its minimum hold. */
    private final Map<HeldLease, Boolean> leases = new HashMap<>();

    private long version;

    private record HeldLease(String lock, long token) {}

    /** @param result the response to a {@code watch.start} that named the topic */
    WatchedState(String topic, JsonObject result) {
        this.topic = topic;
        JsonObject state = result.getJsonObject("state", new JsonObject()).getJsonObject(topic, new JsonObject());
        this.version = state.getLong("version", 0L);
        List<JsonObject> locks =
                topic.startsWith(LOCKS) ? objects(state, "locks").toList() : List.of(state);
        for (JsonObject lock : locks) {
            objects(lock, "holders")
                    .forEach(holder ->
                            leases.put(new HeldLease(lock.getString("lock"), holder.getLong("token")), isKept(holder)));
        }
    }

    /** Applies an event, if it belongs to this topic. */
    void apply(String event, JsonObject data) {
        if (event.equals(topic + ".changed")) {
            version = data.getLong("version", 0L);
        } else if (event.equals(LockEvents.CHANGED) && covers(data.getString("lock", ""))) {
            HeldLease lease = new HeldLease(data.getString("lock", ""), data.getLong("token", 0L));
            switch (data.getString("cause", "")) {
                case "granted", "renewed" -> leases.put(lease, isKept(data));
                default -> leases.remove(lease);
            }
        }
    }

    private static boolean isKept(JsonObject lease) {
        return lease.getBoolean("kept", false);
    }

    boolean matches(WatchedState other) {
        return version == other.version && leases.equals(other.leases);
    }

    private boolean covers(String lock) {
        return topic.startsWith(LOCKS) ? lock.startsWith(topic.substring(LOCKS.length())) : topic.equals(LOCK + lock);
    }

    private static Stream<JsonObject> objects(JsonObject document, String field) {
        return document.getJsonArray(field, new JsonArray()).stream().map(JsonObject.class::cast);
    }
}
