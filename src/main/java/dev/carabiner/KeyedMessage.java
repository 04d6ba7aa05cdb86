package dev.carabiner;

import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import org.jspecify.annotations.Nullable;

/**
 * A message to the owner of a key, as its handler receives it. The handler may call
 * {@link #reply} or {@link #fail} from any context, also after it has returned; only the first of
 * these calls counts.
 *
 * @param <T> the type of the body
 */
public final class KeyedMessage<T> {
    /** Shared, so never modified and never handed out. */
    private static final DeliveryOptions DEFAULTS = new DeliveryOptions();

    private final Source delivery;

    /** The delivery behind this message. */
    interface Source {
        String key();

        @Nullable
        Object body();

        MultiMap headers();

        void reply(@Nullable Object body, DeliveryOptions options);

        void fail(int code, String text);
    }

    KeyedMessage(Source delivery) {
        this.delivery = delivery;
    }

    /** The key, which this member owned when the message arrived. */
    public String key() {
        return delivery.key();
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // As on the event bus: sender and handler agree.
    public @Nullable T body() {
        return (T) delivery.body();
    }

    /** A copy of the headers that the sender set. */
    public MultiMap headers() {
        return delivery.headers();
    }

    /**
     * Replies to a request. Has no effect for {@link Keyed#send}, which completes when the
     * handler returns.
     */
    public void reply(@Nullable Object body) {
        reply(body, DEFAULTS);
    }

    /** As {@link #reply(Object)}, with headers or a codec for the reply. */
    public void reply(@Nullable Object body, DeliveryOptions options) {
        delivery.reply(body, options);
    }

    /**
     * Fails the message: the sender gets a {@link KeyedException} of reason {@code HANDLER} with
     * this code and text.
     *
     * @param failureCode any code except -503 and -408, which members use among themselves for
     *     messages that were not delivered
     */
    public void fail(int failureCode, String text) {
        delivery.fail(failureCode, text);
    }
}
