package dev.carabiner.internal.tools.bench;

import dev.carabiner.internal.tools.bench.driver.Order;
import dev.carabiner.internal.tools.bench.report.Figure;
import dev.carabiner.internal.tools.bench.report.Sample;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Measures what processes use, together with the servers that they have started. */
final class Cost {
    /** The fields of an answer that are figures as they are. */
    private static final Map<String, Figure> REPORTED_FIGURES = Map.of(
            "p50",
            Figure.P50,
            "p99",
            Figure.P99,
            "p999",
            Figure.P999,
            "worstWait",
            Figure.WORST_WAIT,
            "overtaken",
            Figure.OVERTAKEN,
            "holders",
            Figure.HOLDERS);

    private Cost() {}

    /** Lets the callers in one of the processes follow an order for a turn. */
    static Sample ofWork(List<BenchProcess> all, BenchProcess callers, JsonObject order, Turn turn)
            throws TimeoutException {
        long allocatedBefore = allocated(all);
        Optional<Usage> before = usage(all);
        JsonObject done = callers.ask(order.copy().put("millis", turn.length().toMillis()));
        Optional<Usage.Difference> used = since(before, all);

        double operations = done.getDouble("operations");
        double rate = operations * 1e9 / done.getDouble("nanos");
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.RATE, rate);
        figures.put(Figure.MEAN, order.getInteger("callers") * 1e6 / rate);
        REPORTED_FIGURES.forEach((field, figure) ->
                Optional.ofNullable(done.getDouble(field)).ifPresent(value -> figures.put(figure, value)));
        // This fails if a member has ended, which the callers need not have noticed.
        figures.put(Figure.ALLOCATED, (allocated(all) - allocatedBefore) / operations);
        used.ifPresent(sum -> {
            figures.put(Figure.CPU, sum.cpu().toNanos() / 1e6 / operations);
            figures.put(Figure.SWITCHES, sum.switches() / operations);
            sum.writtenBytes().ifPresent(bytes -> figures.put(Figure.WRITTEN, bytes / operations));
        });
        return Sample.of(figures);
    }

    /** Waits, and returns what one of the members has used meanwhile, on average. */
    static Map<Figure, Double> ofRest(List<BenchProcess> members, Duration length) throws InterruptedException {
        long begunNanos = System.nanoTime();
        Optional<Usage> before = usage(members);
        Thread.sleep(length.toMillis());
        double memberSeconds = (System.nanoTime() - begunNanos) / 1e9 * members.size();
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        since(before, members).ifPresent(sum -> {
            figures.put(Figure.IDLE_CPU, sum.cpu().toNanos() / 1e9 * 60 / memberSeconds);
            figures.put(Figure.WAKE_UPS, sum.switches() / memberSeconds);
            sum.writtenBytes().ifPresent(bytes -> figures.put(Figure.IDLE_WRITTEN, bytes / memberSeconds));
        });
        before.ifPresent(then -> figures.put(Figure.RESIDENT, then.residentBytes() / 1e6 / members.size()));
        members.forEach(BenchProcess::requireRunning);
        return figures;
    }

    static Optional<Usage> usage(List<BenchProcess> processes) {
        return Usage.of(processes.stream()
                .map(BenchProcess::handle)
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .toList());
    }

    private static Optional<Usage.Difference> since(Optional<Usage> before, List<BenchProcess> processes) {
        return before.flatMap(then -> usage(processes).map(now -> now.since(then)));
    }

    private static long allocated(List<BenchProcess> processes) throws TimeoutException {
        long bytes = 0;
        for (BenchProcess process : processes) {
            bytes += process.ask(Order.ALLOCATED.json()).getLong("allocated");
        }
        return bytes;
    }
}
