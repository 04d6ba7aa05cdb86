package dev.carabiner.internal.observe;

import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.GatewayObserver;
import dev.carabiner.internal.gateway.MetricsPage;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.member.MemberStats;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The metrics of one member, from before it joins until it is closed. May be used from any context.
 */
public final class Observation {
    private static final String OPEN_METRICS = "application/openmetrics-text";
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS_TEXT = OPEN_METRICS + "; version=1.0.0; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final LockMeters locks = new LockMeters(registry);
    private final GatewayMeters gateways = new GatewayMeters(registry);
    private final EntityMeters entities = new EntityMeters(registry);
    private final MemberGauges levels = new MemberGauges(registry);
    private final JournalMeters journal = new JournalMeters(registry);
    private final ProcessMeters process = new ProcessMeters(registry);

    private Observation(String version) {
        Gauge.builder("carabiner.build.info", () -> 1)
                .description("Always 1; labelled with the Carabiner version")
                .tag("version", version)
                .register(registry);
    }

    /** Starts counting. The caller must {@link #close close} the result. */
    public static Observation begin(String version) {
        return new Observation(version);
    }

    /** Counts what the lock service does. */
    public LockObserver locks() {
        return locks;
    }

    /** Counts what entities do. */
    public EntityObserver entities() {
        return entities;
    }

    /** Counts requests and responses at the gateways. */
    public GatewayObserver gateways() {
        return gateways;
    }

    /** Returns instrumentation that counts at the gateways and serves the metrics page. */
    public GatewayInstrumentation watch(Supplier<Future<MemberStats>> stats) {
        return new GatewayInstrumentation(gateways, Optional.of(page(stats)));
    }

    private MetricsPage page(Supplier<Future<MemberStats>> stats) {
        return (accept, open) -> stats.get().map(member -> write(accept, member, open));
    }

    private MetricsPage.Text write(String accept, MemberStats member, GatewayGauges open) {
        levels.set(member, open);
        journal.set(member);
        String type = accept.contains(OPEN_METRICS) ? OPEN_METRICS_TEXT : PROMETHEUS_TEXT;
        return new MetricsPage.Text(type, registry.scrape(type));
    }

    /** Stops counting. Later events are ignored. */
    public void close() {
        process.close();
        registry.close();
    }
}
