package dev.carabiner.internal.gateway.ws;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Records how a request was admitted: what it paid, how long it queued, and what it cancelled.
 *
 * @param rateTokens how many rate tokens the request has paid in advance
 * @param queuedMillis how long an acquire was in the backlog; 0 for other requests
 * @param cancelled the acquires that this cancel has removed from the backlog; they fail when the
 *     cancel completes
 */
record RequestAdmission(int rateTokens, long queuedMillis, List<Subprotocol.Request> cancelled) {
    static final RequestAdmission FREE = new RequestAdmission(0, 0, List.of());
    static final RequestAdmission PAID = new RequestAdmission(1, 0, List.of());

    /** Adds to a result what the owner cannot know: time queued, or acquires removed here. */
    JsonObject amend(JsonObject result) {
        if (queuedMillis > 0 && result.getValue("waited") instanceof Number waited) {
            return result.copy().put("waited", waited.longValue() + queuedMillis);
        }
        return cancelled.isEmpty() ? result : result.copy().put("cancelled", true);
    }
}
