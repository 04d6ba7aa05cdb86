package dev.carabiner.internal.keyed;

import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import org.jspecify.annotations.Nullable;

/**
 * A keyed message as the owner's handler receives it. The handler may answer it once, from
 * any context.
 */
public final class KeyedDelivery {
    private final KeyedEnvelope envelope;
    private final KeyedContent content;
    private final ReturnPath sender;
    private final BusCodecs codecs;
    private volatile boolean answered;
    private volatile boolean failed;

    KeyedDelivery(KeyedEnvelope envelope, KeyedContent content, ReturnPath sender, BusCodecs codecs) {
        this.envelope = envelope;
        this.content = content;
        this.sender = sender;
        this.codecs = codecs;
    }

    public KeyedEnvelope envelope() {
        return envelope;
    }

    public KeyedContent content() {
        return content;
    }

    /** The way back to the sender, for responses that do not come from the handler. */
    public ReturnPath sender() {
        return sender;
    }

    public KeyedDelivery answeredThrough(ReturnPath other) {
        return new KeyedDelivery(envelope, content, other, codecs);
    }

    public String key() {
        return envelope.key();
    }

    public @Nullable Object body() {
        return content.body();
    }

    /** Returns a copy of the headers that the sender set. */
    public MultiMap headers() {
        return KeyedHeaders.copy(content.headers());
    }

    /** Responds to a request; has no effect on a message that was sent without asking for a reply. */
    public void reply(@Nullable Object body, DeliveryOptions options) {
        KeyedHeaders.requireUser(options);
        answered = true;
        if (!envelope.send()) {
            sender.reply(KeyedContent.of(codecs, body, options));
        }
    }

    /** Tells the sender of a message that asks for no reply that the handler has taken it. */
    public void confirm() {
        sender.reply(KeyedContent.of(codecs, null, new DeliveryOptions()));
    }

    /**
     * Fails a request. For a message that was sent without asking for a reply, fails the delivery,
     * which is possible only until the handler returns.
     *
     * @throws IllegalArgumentException if members use this code to tell each other of refusals
     */
    public void fail(int code, String text) {
        if (KeyedRefusals.isReserved(code)) {
            throw new IllegalArgumentException("failureCode: " + code
                    + " (expected: another code; this one is reserved for refusals between members)");
        }
        answered = true;
        failed = true;
        sender.fail(code, text);
    }

    boolean isAnswered() {
        return answered;
    }

    boolean isFailed() {
        return failed;
    }
}
