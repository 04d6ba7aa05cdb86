package dev.carabiner.internal.observe;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayObserver;
import dev.carabiner.internal.protocol.Op;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** Counts requests and responses at the gateways. */
final class GatewayMeters implements GatewayObserver {
    private static final int STATUSES = 600;

    private final MeterRegistry registry;
    private final Meters<Gateway, Meters<Op, Outcomes>> requests;
    private final Meters<Gateway, Meters<ErrorCode, LazyCounter>> refused;
    /** Prometheus misses the first counts of a late counter, so these few begin at 0. */
    private final Meters<ErrorCode, Counter> clusterFailures;

    private final Meters<ErrorCode, Counter> entityFailures;
    private final Meters<Op, Timer> latency;
    private final LazyCounter[] responses = new LazyCounter[STATUSES];
    private final Timer loopDelay;
    private final Counter slowReaders;

    /** Counters for the possible outcomes of one operation at one gateway. */
    private record Outcomes(Counter ok, Meters<ErrorCode, LazyCounter> failed) {}

    GatewayMeters(MeterRegistry registry) {
        this.registry = registry;
        requests = Meters.forEach(Gateway.class, gateway -> Meters.forEach(Op.class, op -> outcomes(gateway, op)));
        refused = Meters.forEach(Gateway.class, gateway -> failures(gateway, "none"));
        clusterFailures = failuresByCode("cluster");
        entityFailures = failuresByCode("entity");
        latency = Meters.forEach(Op.class, this::latency);
        for (int status = 0; status < STATUSES; status++) {
            int own = status;
            responses[status] = new LazyCounter(() -> responses(own));
        }
        for (ErrorCode code : ErrorCode.values()) {
            var _ = responses(code.status()); // These begin at 0 too.
        }
        loopDelay = LockMeters.loopDelay(registry, "gateways");
        slowReaders = Counter.builder("carabiner.slow.readers.closed")
                .description("Readers that were closed because unsent responses exceeded their share of the heap")
                .register(registry);
    }

    private Outcomes outcomes(Gateway gateway, Op op) {
        return new Outcomes(requests(gateway, op.label(), "ok"), failures(gateway, op.label()));
    }

    private Counter requests(Gateway gateway, String op, String outcome) {
        return Counter.builder("carabiner.requests")
                .description("Completed requests, by operation (none: rejected before dispatch), gateway and outcome"
                        + " (ok or the error code)")
                .tag("op", op)
                .tag("gateway", gateway.label())
                .tag("outcome", outcome)
                .register(registry);
    }

    private Meters<ErrorCode, LazyCounter> failures(Gateway gateway, String op) {
        return Meters.forEach(ErrorCode.class, code -> new LazyCounter(() -> requests(gateway, op, code.label())));
    }

    private Meters<ErrorCode, Counter> failuresByCode(String target) {
        return Meters.forEach(
                ErrorCode.class,
                code -> Counter.builder("carabiner.failures")
                        .description("Failed requests, by target (an entity, or the cluster itself) and error code")
                        .tags("target", target, "code", code.label())
                        .register(registry));
    }

    private Timer latency(Op op) {
        return Timer.builder("carabiner.request")
                .description("Request latency by operation, including time spent waiting for a lock")
                .tag("op", op.label())
                .serviceLevelObjectives(Buckets.RESPONSE)
                .register(registry);
    }

    private Counter responses(int status) {
        return Counter.builder("carabiner.http.responses")
                .description("HTTP responses by status, excluding WebSocket upgrades")
                .tag("status", Integer.toString(status))
                .register(registry);
    }

    @Override
    public void succeeded(Gateway gateway, Op op, long nanos) {
        requests.of(gateway).of(op).ok().increment();
        latency.of(op).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void failed(Gateway gateway, Op op, ErrorCode code, long nanos) {
        requests.of(gateway).of(op).failed().of(code).increment();
        (op == Op.ENTITY_REQUEST ? entityFailures : clusterFailures).of(code).increment();
        latency.of(op).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void refused(Gateway gateway, ErrorCode code) {
        refused.of(gateway).of(code).increment();
        clusterFailures.of(code).increment();
    }

    @Override
    public void responded(int status) {
        responses[Math.min(Math.max(status, 0), STATUSES - 1)].increment();
    }

    @Override
    public void slowReaderClosed() {
        slowReaders.increment();
    }

    @Override
    public void loopDelay(long nanos) {
        loopDelay.record(nanos, TimeUnit.NANOSECONDS);
    }
}
