package dev.carabiner.internal.observe;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.HttpMember;
import dev.carabiner.LockOptions;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.config.CarabinerOptions;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.tracing.opentelemetry.OpenTelemetryOptions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TracesIT implements SpanExporter {
    private final List<SpanData> spans = new CopyOnWriteArrayList<>();

    @Test
    void acquiresAndKeyedMessages_areInTheTraceOfTheirCaller_andNothingElseBeginsOne() {
        GlobalOpenTelemetry.resetForTest();
        var _ = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(this))
                        .build())
                .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                .buildAndRegisterGlobal();
        Carabiner member = await(Carabiner.join(
                new VertxOptions().setTracingOptions(new OpenTelemetryOptions()),
                CarabinerOptions.defaults()
                        .with(Map.of(
                                "cluster.name",
                                "test-" + UUID.randomUUID(),
                                "data.dir",
                                TestDirectories.create(),
                                "cluster.port",
                                "0",
                                "cluster.meshPort",
                                "0",
                                "http.port",
                                "0"))));
        try {
            assertThat(new HttpMember(member.http()).raft()).isNotNull();
            SharedData data = member.vertx().sharedData();
            CarabinerClient client = await(CarabinerClient.connect(member.vertx(), member.http()));
            Entities entities = member.keyed()
                    .entities(
                            "kind",
                            (key, lease) -> data.getLock("loading")
                                    .<Entity>map(lock -> message ->
                                            member.locks().acquire("inner").mapEmpty()));
            await(member.keyed().consumer("plain", message -> {}).ready());
            await(member.vertx()
                    .eventBus()
                    .localConsumer(
                            "request",
                            request -> client.locks()
                                    .withLock(
                                            "outer",
                                            LockOptions.defaults().waitingForEver(),
                                            lease -> member.locks()
                                                    .acquireAll(List.of("outer", "z"), LockOptions.defaults())
                                                    .otherwiseEmpty()
                                                    .compose(refused -> entities.send("key", 1))
                                                    .compose(sent ->
                                                            member.keyed().send("plain", "key", 1))
                                                    .compose(sent -> data.getLockWithTimeout("outer", 1)
                                                            .otherwiseEmpty())
                                                    .compose(refused -> member.keyed()
                                                            .request(
                                                                    "plain",
                                                                    "key",
                                                                    1,
                                                                    new DeliveryOptions().setSendTimeout(1_000))
                                                            .otherwiseEmpty())
                                                    .map(unanswered -> Span.current()
                                                                    .getSpanContext()
                                                                    .getSpanId() + " " + lease.token()))
                                    .onSuccess(request::reply))
                    .completion());

            String[] told = await(member.vertx()
                            .eventBus()
                            .<String>request(
                                    "request", "", new DeliveryOptions().setTracingPolicy(TracingPolicy.ALWAYS)))
                    .body()
                    .split(" ", -1);

            awaitUntil(
                    "all spans",
                    () -> spans.stream()
                                    .filter(span -> span.getName().matches("(lock|keyed|entity).*"))
                                    .count()
                            >= 12);
            assertThat(below(told[0]))
                    .containsExactly(
                            "lock.acquire outer granted []",
                            "lock.acquire outer, z held []",
                            "keyed.request [entity.load [lock.acquire loading granted []], keyed.handle [lock.acquire inner granted []]]",
                            "keyed.request [keyed.handle []]",
                            "lock.acquire outer timeout []",
                            "keyed.request [keyed.handle []]");
            assertThat(spans.stream().map(SpanData::getTraceId).distinct()).hasSize(1);
            assertThat(spans)
                    .anyMatch(span ->
                            told[1].equals(span.getAttributes().get(AttributeKey.stringKey("carabiner.token"))));
            await(client.close());
        } finally {
            await(member.close());
            GlobalOpenTelemetry.resetForTest();
        }
    }

    private List<String> below(String parent) {
        return spans.stream()
                .filter(span -> span.getParentSpanId().equals(parent))
                .map(span -> Stream.of("carabiner.lock", "carabiner.outcome")
                        .map(tag -> span.getAttributes().get(AttributeKey.stringKey(tag)))
                        .filter(Objects::nonNull)
                        .map(value -> " " + value)
                        .collect(Collectors.joining("", span.getName(), " " + below(span.getSpanId()))))
                .toList();
    }

    @Override
    public CompletableResultCode export(Collection<SpanData> ended) {
        spans.addAll(ended);
        return flush();
    }

    @Override
    public CompletableResultCode flush() {
        return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
        return flush();
    }
}
