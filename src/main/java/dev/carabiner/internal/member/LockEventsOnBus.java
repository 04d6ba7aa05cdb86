package dev.carabiner.internal.member;

import dev.carabiner.internal.lock.coordinator.Watches;
import dev.carabiner.internal.protocol.Topic;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;

/**
 * Publishes changes of locks on the event bus, to the consumers on this member only. Every member
 * that has consumers does so, so each consumer receives each event once. Where callers are told
 * apart, lease ids are left out, because the events are passed on, to browsers too. While this
 * member has no consumers, it asks no owner for events.
 */
final class LockEventsOnBus implements Watches.Watcher {
    private static final Topic ALL = new Topic.Locks("");

    private final Vertx vertx;
    private final Watches watches;
    private final String address;

    LockEventsOnBus(Vertx vertx, Watches watches, String address) {
        this.vertx = vertx;
        this.watches = watches;
        this.address = address;
    }

    /**
     * Starts or stops watching, as this member has consumers or not. Used on the
     * coordination context.
     */
    void listenedTo(boolean listened) {
        if (listened) {
            watches.start(this, ALL);
        } else {
            watches.stop(this, ALL);
        }
    }

    @Override
    public void onEvent(String event, JsonObject data) {
        vertx.eventBus()
                .publish(address, data, new DeliveryOptions().setLocalOnly(true).addHeader("event", event));
    }
}
