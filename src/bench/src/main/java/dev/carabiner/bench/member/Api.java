package dev.carabiner.bench.member;

import dev.carabiner.bench.driver.Order;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** How callers reach locks. Other lock services have one way only, and ignore this. */
public enum Api {
    /** {@code locks()} of a member. */
    LOCKS,
    /** {@code sharedData().getLock}, whose release cannot be awaited. */
    GET_LOCK,
    /** The Java client, with one socket for all callers. */
    WEB_SOCKET,
    /** HTTP, with a connection for each caller that is kept alive. */
    HTTP;

    static Api of(JsonObject order) {
        return valueOf(order.getString("api"));
    }

    /** Returns the order that lets so many callers acquire and release locks of their own. */
    public JsonObject separate(int callers) {
        return Order.CYCLE.json().put("api", name()).put("callers", callers);
    }

    /** Returns the order that lets so many callers contend for one lock. */
    public JsonObject hot(String lock, int callers, Duration hold) {
        return separate(callers).put("hot", lock).put("holdMillis", hold.toMillis());
    }
}
