package dev.carabiner;

import io.vertx.core.Future;
import java.time.Duration;

/**
 * Sends messages to the entities of one {@link EntityType}, and may host some of them. May be used
 * from any context. Messages of one context to one key are handled in the order of sending, and
 * none is delivered twice.
 *
 * @param <M> the type of the messages
 * @param <R> the type of the replies
 */
public interface TypedEntities<M, R> {
    /**
     * Sends a message to the entity of a key, and loads the entity first if necessary.
     *
     * @param key any text of up to 1024 characters
     * @return the reply, on the context of the caller. Fails with a {@link KeyedException}, which
     *     says whether the message was delivered. With the reason {@code HANDLER}, its code is 409
     *     for an {@link EntityRefusal}, 400 for a message that the host cannot read, and 500 for
     *     any other failure of the entity. In a client, {@code UNAVAILABLE} has the code of the
     *     member's refusal: 503 and 429 may pass, but 400, 401 and 403 do not
     * @throws IllegalArgumentException if the key is too long, the timeout is under 1 ms, or a
     *     component of the message is null
     */
    Future<R> request(String key, M message, Duration timeout);

    /** The same, with a timeout of 30 s. */
    default Future<R> request(String key, M message) {
        return request(key, message, Duration.ofSeconds(30));
    }

    /** For a host, as {@link Partitions#ready}. Completes at once for a caller that only sends. */
    Future<Void> ready();

    /** Stops hosting, as {@link Entities#close} does. */
    Future<Void> close();
}
