package dev.carabiner.internal.keyed;

import dev.carabiner.internal.ports.Span;
import dev.carabiner.internal.vertx.Spans;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.tracing.TracingPolicy;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries the sender's trace to the handler, in headers, as the event bus does. Keys stay out of it. */
public final class KeyedTraces {
    private KeyedTraces() {}

    /** Returns the request with the headers of a span that ends with the reply; itself without a tracer. */
    static KeyedRequest sent(Context context, KeyedRequest request, Future<?> reply) {
        Optional<Spans> spans = Spans.of(context);
        if (spans.isEmpty()) {
            return request;
        }
        DeliveryOptions given = request.options();
        MultiMap headers = given.getHeaders() == null ? KeyedHeaders.none() : KeyedHeaders.copy(given.getHeaders());
        Span span = spans.get()
                .send(
                        "keyed.request",
                        tags(request.address()),
                        Objects.requireNonNullElse(given.getTracingPolicy(), TracingPolicy.PROPAGATE),
                        headers::set);
        reply.onComplete(outcome -> span.end(Map.of(), outcome.cause()));
        return new KeyedRequest(
                request.address(),
                request.key(),
                request.body(),
                new DeliveryOptions(given).setHeaders(headers),
                request.send(),
                request.forwarded());
    }

    /** Returns the message with a span on its own context, which its response ends; itself without a tracer. */
    public static KeyedDelivery received(Context own, String address, KeyedDelivery delivery) {
        return receive(own, "keyed.handle", address, delivery)
                .map(span -> delivery.answeredThrough(new Ending(delivery.sender(), span)))
                .orElse(delivery);
    }

    /** Loads an entity in the trace of the message that needs it, on the context of that step. */
    public static <T> Future<T> loading(Context own, String address, KeyedDelivery cause, Supplier<Future<T>> load) {
        Optional<Span> span = receive(own, "entity.load", address, cause);
        Future<T> loaded = load.get();
        span.ifPresent(open -> loaded.onComplete(outcome -> open.end(Map.of(), outcome.cause())));
        return loaded;
    }

    private static Optional<Span> receive(Context own, String operation, String address, KeyedDelivery delivery) {
        return Spans.of(own)
                .map(spans -> spans.receive(
                        operation,
                        tags(address),
                        delivery.content().headers(),
                        delivery.envelope().timeoutMillis()));
    }

    private static Map<String, String> tags(String address) {
        return Map.of("messaging.system", "carabiner", "messaging.destination.name", address);
    }

    private record Ending(ReturnPath sender, Span span) implements ReturnPath {
        @Override
        public void reply(KeyedContent response) {
            sender.reply(response);
            span.end(Map.of(), null);
        }

        @Override
        public void fail(int code, @Nullable String text) {
            sender.fail(code, text);
            span.end(Map.of(), new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, text));
        }
    }
}
