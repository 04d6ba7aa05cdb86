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
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Carries the sender's trace to the handler, in headers, as the event bus does. Keys stay out of it. */
final class KeyedTraces {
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

    /** Returns the message with a span on its own context, which its answer ends; itself without a tracer. */
    static KeyedDelivery received(Context own, String address, KeyedDelivery delivery) {
        Optional<Spans> spans = Spans.of(own);
        return spans.isEmpty()
                ? delivery
                : delivery.answeredThrough(new Ending(
                        delivery.sender(),
                        spans.get()
                                .receive(
                                        "keyed.handle",
                                        tags(address),
                                        delivery.content().headers()),
                        new AtomicBoolean()));
    }

    private static Map<String, String> tags(String address) {
        return Map.of("messaging.system", "carabiner", "messaging.destination.name", address);
    }

    private record Ending(ReturnPath sender, Span span, AtomicBoolean ended) implements ReturnPath {
        @Override
        public void reply(KeyedContent answer) {
            sender.reply(answer);
            end(null);
        }

        @Override
        public void fail(int code, @Nullable String text) {
            sender.fail(code, text);
            end(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, text));
        }

        private void end(@Nullable Throwable failure) {
            if (!ended.getAndSet(true)) {
                span.end(Map.of(), failure);
            }
        }
    }
}
