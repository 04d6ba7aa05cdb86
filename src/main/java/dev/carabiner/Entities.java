package dev.carabiner;

import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the entities of one name, and may host some of them. May be used from any context.
 * Each future of a message completes on the context of the caller, and fails with a {@link KeyedException}.
 *
 * <p>Messages of one context (a verticle, a thread) to one key are handled in the order of sending,
 * and none is delivered twice. While a key has no host, its messages wait at the sender until they
 * time out, so do not change a body before its future has completed.
 */
public interface Entities {
    /** For a host, as {@link Partitions#ready}. Completes at once for a caller that only sends. */
    Future<Void> ready();

    /**
     * Sends a request to the entity of a key, and loads the entity first if necessary.
     *
     * @param key any text of up to 1024 characters
     * @param options headers, codec and timeout, as for {@link Keyed#request}
     * @throws IllegalArgumentException if the key is too long, or the options cannot be used
     */
    <R> Future<Message<R>> request(String key, @Nullable Object body, DeliveryOptions options);

    /** The same, with a timeout of 30 s. */
    default <R> Future<Message<R>> request(String key, @Nullable Object body) {
        return request(key, body, new DeliveryOptions());
    }

    /** Sends a message and ignores the reply. Completes when the entity has handled it. */
    Future<Void> send(String key, @Nullable Object body, DeliveryOptions options);

    /** The same, with a timeout of 30 s. */
    default Future<Void> send(String key, @Nullable Object body) {
        return send(key, body, new DeliveryOptions());
    }

    /**
     * Stops hosting; sending stays possible. Hosting also ends with the verticle or the member.
     *
     * @return completes when the instances here are closed and their leases are released or lost.
     *     An instance may wait for it. So it waits only 1 s if an instance calls this method on its
     *     own context, and only 30 s if an instance that is busy now is still busy then
     */
    Future<Void> close();
}
