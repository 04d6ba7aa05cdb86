package dev.carabiner.internal.keyed;

import io.vertx.core.eventbus.DeliveryOptions;
import org.jspecify.annotations.Nullable;

/**
 * A keyed message to be sent.
 *
 * @param body what the sender gave, or the {@link KeyedContent} that came from another member
 * @param options the sender's headers, codec and time-out
 * @param send whether the sender wants an acknowledgement and no reply
 * @param forwarded whether the message came from another member
 * @param depth see {@link KeyedEnvelope}
 */
public record KeyedRequest(
        String address,
        String key,
        @Nullable Object body,
        DeliveryOptions options,
        boolean send,
        boolean forwarded,
        int depth) {
    public KeyedRequest(
            String address,
            String key,
            @Nullable Object body,
            DeliveryOptions options,
            boolean send,
            boolean forwarded) {
        this(address, key, body, options, send, forwarded, 0);
    }

    public KeyedRequest atDepth(int other) {
        return other == depth ? this : new KeyedRequest(address, key, body, options, send, forwarded, other);
    }

    public long timeoutMillis() {
        return options.getSendTimeout();
    }

    KeyedEnvelope envelope(long version, long timeoutMillis) {
        return new KeyedEnvelope(key, version, forwarded, send, timeoutMillis, depth);
    }

    /**
     * Returns the headers and the body.
     *
     * @throws IllegalArgumentException if there is no codec for the body
     */
    KeyedContent content(BusCodecs codecs) {
        return body instanceof KeyedContent carried ? carried : KeyedContent.of(codecs, body, options);
    }
}
