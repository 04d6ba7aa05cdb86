package dev.carabiner.bench;

import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.ThreadFigure;
import dev.carabiner.bench.report.ThreadFigure.Measure;
import dev.carabiner.bench.report.ThreadFigure.Role;
import dev.carabiner.bench.report.ThreadKind;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures what processes use, together with the servers that they have started. */
final class Cost {
    /** The fields of a response that are figures as they are. */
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

    /** Lets the callers in one of the processes follow an order for a time slot. */
    static Sample ofWork(List<BenchProcess> all, BenchProcess callers, JsonObject order, TimeSlot slot)
            throws TimeoutException {
        return ofWork(all, process -> process == callers ? Role.CALLERS : Role.OTHERS, List.of(callers), order, slot);
    }

    /** The same, where the role of each process is known, and several may follow the order at once. */
    static Sample ofWork(
            List<BenchProcess> all,
            Function<BenchProcess, Role> roles,
            List<BenchProcess> callers,
            JsonObject order,
            TimeSlot slot)
            throws TimeoutException {
        List<JsonObject> allocatedBefore = allocated(all);
        List<ThreadUsage> threadsBefore = threads(all, allocatedBefore);
        Optional<Usage> before = usage(all);
        JsonObject done =
                perform(callers, order.copy().put("millis", slot.length().toMillis()));
        Optional<Usage.Difference> used = since(before, all);

        double operations = done.getDouble("operations");
        double rate = operations * 1e9 / done.getDouble("nanos");
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.RATE, rate);
        figures.put(Figure.MEAN, 1e6 * callers.size() * order.getInteger("callers") / rate);
        REPORTED_FIGURES.forEach((field, figure) ->
                Optional.ofNullable(done.getDouble(field)).ifPresent(value -> figures.put(figure, value)));
        // This fails if a member has ended, which the callers need not have noticed.
        List<JsonObject> allocated = allocated(all);
        figures.put(Figure.ALLOCATED, (sum(allocated) - sum(allocatedBefore)) / operations);
        List<ThreadUsage> threads = threads(all, allocated);
        Map<ThreadFigure, Double> byThread = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            Role role = roles.apply(all.get(i));
            threads.get(i)
                    .microsSince(threadsBefore.get(i))
                    .forEach((kind, micros) -> byThread.merge(
                            new ThreadFigure(Measure.CPU, role, kind), micros / operations, Double::sum));
            threads.get(i)
                    .bytesSince(threadsBefore.get(i))
                    .forEach((kind, bytes) -> byThread.merge(
                            new ThreadFigure(Measure.ALLOCATED, role, kind), bytes / operations, Double::sum));
        }
        byThread.forEach((figure, micros) -> {
            if (figure.measure() == Measure.CPU && figure.kind() != ThreadKind.COMPILERS) {
                figures.merge(Figure.CPU_WITHOUT_COMPILERS, micros, Double::sum);
            }
        });
        used.ifPresent(sum -> {
            figures.put(Figure.CPU, sum.cpu().toNanos() / 1e6 / operations);
            figures.put(Figure.SWITCHES, sum.switches() / operations);
            sum.writtenBytes().ifPresent(bytes -> figures.put(Figure.WRITTEN, bytes / operations));
        });
        return new Sample(figures, byThread, Optional.empty());
    }

    /** Percentiles do not add up, so several processes report only a rate. */
    private static JsonObject perform(List<BenchProcess> callers, JsonObject order) throws TimeoutException {
        if (callers.size() == 1) {
            return callers.get(0).ask(order);
        }
        List<JsonObject> done = BenchProcess.await(Future.join(
                        callers.stream().map(each -> each.tell(order)).toList()))
                .list();
        return JsonObject.of(
                "operations",
                done.stream().mapToLong(each -> each.getLong("operations")).sum(),
                "nanos",
                done.stream().mapToLong(each -> each.getLong("nanos")).max().orElseThrow());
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

    private static List<JsonObject> allocated(List<BenchProcess> processes) throws TimeoutException {
        List<JsonObject> responses = new ArrayList<>();
        for (BenchProcess process : processes) {
            responses.add(process.ask(Order.ALLOCATED.json()));
        }
        return responses;
    }

    private static long sum(List<JsonObject> allocated) {
        return allocated.stream()
                .mapToLong(response -> response.getLong("allocated"))
                .sum();
    }

    private static List<ThreadUsage> threads(List<BenchProcess> processes, List<JsonObject> allocated) {
        return IntStream.range(0, processes.size())
                .mapToObj(i -> ThreadUsage.of(
                        processes.get(i).handle(), allocated.get(i).getJsonObject("byThread")))
                .toList();
    }
}
