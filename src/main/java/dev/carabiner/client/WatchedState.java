package dev.carabiner.client;

import dev.carabiner.internal.protocol.LockEvents;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of one topic as the listeners know it: its leases, or the edition of the members or the
 * ring. If a later read differs, they may have missed an event. Owned by the link's context.
 */
final class WatchedState {
    private static final String LOCK = "lock:";
    private static final String LOCKS = "locks:";

    private final String topic;
    /** For each lease, whether it is released and in its minimum hold. */
    private final Map<HeldLease, Boolean> leases = new HashMap<>();

    private List<Object> edition;

    private record HeldLease(String lock, long token) {}

    /** @param result the response to a {@code watch.start} that named the topic */
    WatchedState(String topic, JsonObject result) {
        this.topic = topic;
        JsonObject state = result.getJsonObject("state", new JsonObject()).getJsonObject(topic, new JsonObject());
        this.edition = editionOf(state);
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
            edition = editionOf(data);
        } else if (event.equals(LockEvents.CHANGED) && covers(data.getString("lock", ""))) {
            HeldLease lease = new HeldLease(data.getString("lock", ""), data.getLong("token", 0L));
            switch (data.getString("cause", "")) {
                case "granted", "renewed" -> leases.put(lease, isKept(data));
                default -> leases.remove(lease);
            }
        }
    }

    /** Members can become unreachable, and the quorum can be lost, within one version. */
    private List<Object> editionOf(JsonObject document) {
        long version = document.getLong("version", 0L);
        if (!topic.equals("members")) {
            return List.of(version);
        }
        List<Boolean> reachable = objects(document, "members")
                .map(member -> member.getBoolean("reachable", true))
                .toList();
        return List.of(version, document.getBoolean("quorum", true), reachable);
    }

    private static boolean isKept(JsonObject lease) {
        return lease.getBoolean("kept", false);
    }

    boolean matches(WatchedState other) {
        return edition.equals(other.edition) && leases.equals(other.leases);
    }

    private boolean covers(String lock) {
        return topic.startsWith(LOCKS) ? lock.startsWith(topic.substring(LOCKS.length())) : topic.equals(LOCK + lock);
    }

    private static Stream<JsonObject> objects(JsonObject document, String field) {
        return document.getJsonArray(field, new JsonArray()).stream().map(JsonObject.class::cast);
    }
}
