package dev.carabiner.internal.vertx;

import dev.carabiner.internal.ports.Span;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Begins spans with the tracer of a Vert.x, whichever library is behind it. */
public final class Spans {
    private static final TagExtractor<List<Map.Entry<String, String>>> TAGS = new TagExtractor<>() {
        @Override
        public int len(List<Map.Entry<String, String>> tags) {
            return tags.size();
        }

        @Override
        public String name(List<Map.Entry<String, String>> tags, int index) {
            return tags.get(index).getKey();
        }

        @Override
        public String value(List<Map.Entry<String, String>> tags, int index) {
            return tags.get(index).getValue();
        }
    };

    private final Context context;
    private final VertxTracer<Object, Object> tracer;

    private Spans(Context context, VertxTracer<Object, Object> tracer) {
        this.context = context;
        this.tracer = tracer;
    }

    /** Empty if the Vert.x of this context has no tracer. */
    @SuppressWarnings("unchecked") // The tracer only gets back what it has returned.
    public static Optional<Spans> of(Context context) {
        VertxTracer<Object, Object> tracer = ((ContextInternal) context).tracer();
        return tracer == null ? Optional.empty() : Optional.of(new Spans(context, tracer));
    }

    /** Begins the span of a call that no header follows, if the caller is in a trace. */
    public Span call(String operation, Map<String, String> tags) {
        return send(operation, tags, TracingPolicy.PROPAGATE, (name, value) -> {});
    }

    /** Begins the span of a request, and adds the headers that carry the trace. */
    public Span send(
            String operation, Map<String, String> tags, TracingPolicy policy, BiConsumer<String, String> headers) {
        Object span = tracer.sendRequest(context, SpanKind.RPC, policy, listed(tags), operation, headers, TAGS);
        return (more, failure) -> tracer.receiveResponse(context, listed(more), span, failure, TAGS);
    }

    /**
     * Continues the trace of a request on this context, which must be that request's own. The span
     * ends by itself after the timeout, because a tracer exports only spans that have ended.
     */
    public Span receive(String operation, Map<String, String> tags, MultiMap headers, long timeoutMillis) {
        Object span = tracer.receiveRequest(
                context, SpanKind.RPC, TracingPolicy.PROPAGATE, listed(tags), operation, headers, TAGS);
        if (span == null) { // The request is in no trace.
            return (more, failure) -> {};
        }
        AtomicBoolean ended = new AtomicBoolean();
        Span once = (more, failure) -> {
            if (!ended.getAndSet(true)) {
                tracer.sendResponse(context, listed(more), span, failure, TAGS);
            }
        };
        Runnable giveUp = () -> once.end(Map.of(), new TimeoutException("no answer within " + timeoutMillis + " ms"));
        // A timer of Vert.x would end with the verticle, and leave the span open.
        ScheduledFuture<?> timer =
                ((ContextInternal) context).nettyEventLoop().schedule(giveUp, timeoutMillis, TimeUnit.MILLISECONDS);
        return (more, failure) -> {
            timer.cancel(false);
            once.end(more, failure);
        };
    }

    private static List<Map.Entry<String, String>> listed(Map<String, String> tags) {
        return List.copyOf(tags.entrySet());
    }
}
