package dev.carabiner.bench.driver;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs callers that each begin their next operation when the last one is done. */
public final class ClosedLoop {
    // Owned by the context of the callers.
    private final Latencies latencies = new Latencies();
    private final long begunNanos = System.nanoTime();
    private final long roundNanos;

    private ClosedLoop(Duration round) {
        this.roundNanos = round.toNanos();
    }

    /**
     * Lets the {@code callers} of an order work for its {@code millis}, each at least once. A caller
     * whose operation fails stops, and the round fails when all have stopped.
     *
     * @param operations gives the operation of each caller, which must complete on the context
     * @return the number of {@code operations}, the {@code nanos} until the last was done, and
     *     {@code p50}, {@code p99} and {@code p999} of their times in microseconds
     */
    public static Future<JsonObject> run(
            Context context, JsonObject order, IntFunction<Supplier<Future<?>>> operations) {
        List<Supplier<Future<?>>> callers = IntStream.range(0, order.getInteger("callers"))
                .mapToObj(operations)
                .toList();
        return on(context, () -> {
            ClosedLoop loop = new ClosedLoop(Duration.ofMillis(order.getLong("millis")));
            return Future.join(callers.stream().map(loop::begin).toList()).map(all -> loop.result());
        });
    }

    /** Begins some work on a context. Fails if the work throws. */
    public static <T> Future<T> on(Context context, Supplier<Future<T>> work) {
        Promise<T> outcome = Promise.promise();
        context.runOnContext(
                now -> Future.succeededFuture().compose(here -> work.get()).onComplete(outcome));
        return outcome.future();
    }

    private Future<Void> begin(Supplier<Future<?>> operation) {
        Promise<Void> stopped = Promise.promise();
        next(operation, System.nanoTime(), stopped);
        return stopped.future();
    }

    private void next(Supplier<Future<?>> operation, long sinceNanos, Promise<Void> stopped) {
        operation.get().onComplete((result, failure) -> {
            long nowNanos = System.nanoTime();
            latencies.add(nowNanos - sinceNanos);
            if (failure != null) {
                stopped.fail(failure);
            } else if (nowNanos - begunNanos >= roundNanos) {
                stopped.complete();
            } else {
                next(operation, nowNanos, stopped);
            }
        });
    }

    private JsonObject result() {
        return new JsonObject()
                .put("operations", latencies.count())
                .put("nanos", System.nanoTime() - begunNanos)
                .put("p50", latencies.micros(0.5))
                .put("p99", latencies.micros(0.99))
                .put("p999", latencies.micros(0.999));
    }
}
