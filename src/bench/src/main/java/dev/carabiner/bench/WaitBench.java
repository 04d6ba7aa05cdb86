package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Place;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Measures a long queue for one lock. The leader owns the lock, and the callers are on a follower,
 * which is thus their coordinator. One round takes long, so only a full run has several.
 */
final class WaitBench {
    private final MeasuredCluster cluster;
    private final int count;
    private Series queue;
    private Series hot = Series.of("16 callers, again and again");
    private Series meanwhile = Series.of("while they wait");
    private Series before = Series.of("before");

    private WaitBench(MeasuredCluster cluster, int count) {
        this.cluster = cluster;
        this.count = count;
        this.queue = Series.of(Stage.counted(count, "waits"));
    }

    static void run(Stage stage) throws Exception {
        for (int count : stage.ifFull(10_000)) {
            measure(stage, count);
        }
        WaitBench done = measure(stage, 100_000);
        stage.figures().aim(Aim.WAITS, done.queue.values(Figure.HEAP_OF_WAIT));
    }

    @CanIgnoreReturnValue
    private static WaitBench measure(Stage stage, int count) throws Exception {
        WaitBench bench = new WaitBench(
                stage.clusters().warmed(Setup.CARABINER), stage.rounds().sized(count));
        int rounds = stage.extent() == Bench.Extent.FULL ? stage.rounds().count() : 1;
        for (int round = 0; round < rounds; round++) {
            bench.round(new TimeSlot(round, stage.rounds().each()).at(Place.FOLLOWER));
        }
        stage.figures().table("one lock, owner at the leader", List.of(bench.queue, bench.hot));
        stage.figures()
                .table(
                        "one caller of other locks, beside " + bench.queue.side(),
                        List.of(bench.meanwhile, bench.before));
        return bench;
    }

    private void round(TimeSlot slot) throws Exception {
        BenchProcess owner = cluster.leader();
        BenchProcess coordinator = cluster.at(Place.FOLLOWER, slot);
        String lock = MeasuredCluster.locksOf(owner, 1).getString(0);
        // Serve a small queue first, so that one-time allocations do not count as a cost of waits.
        coordinator.ask(Order.QUEUE.json().put("name", lock).put("count", count / 100));
        coordinator.ask(Order.GRANT_ALL.json());
        // The other caller runs at the leader, because the queue may fill the follower's wait
        // limit.
        TimeSlot others = slot.at(Place.LEADER);
        before = before.plus(cluster.work(Api.LOCKS.separate(1), others));

        Map<Figure, Double> figures = weighQueue(owner, coordinator, lock);
        meanwhile = meanwhile.plus(cluster.work(Api.LOCKS.separate(1), others));
        double seconds = coordinator.ask(Order.GRANT_ALL.json()).getDouble("nanos") / 1e9;
        figures.put(Figure.SECONDS, seconds);
        figures.put(Figure.RATE, count / seconds);
        queue = queue.plus(Sample.of(figures).at(Place.FOLLOWER));
        // Measure this after the queue has warmed the code. A cold run would flatter the queue.
        hot = hot.plus(cluster.work(Api.LOCKS.hot(lock, 16, Duration.ZERO), slot));
    }

    private Map<Figure, Double> weighQueue(BenchProcess owner, BenchProcess coordinator, String lock)
            throws TimeoutException {
        Weight ownerBefore = Weight.of(owner);
        Weight coordinatorBefore = Weight.of(coordinator);
        coordinator.ask(Order.QUEUE.json().put("name", lock).put("count", count));
        Weight atOwner = Weight.of(owner).minus(ownerBefore);
        Weight atCoordinator = Weight.of(coordinator).minus(coordinatorBefore);
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.HEAP_AT_OWNER, atOwner.heapBytes() / count);
        figures.put(Figure.HEAP_OF_WAIT, (atOwner.heapBytes() + atCoordinator.heapBytes()) / count);
        figures.put(Figure.THREADS, atOwner.threads() + atCoordinator.threads());
        return figures;
    }

    private record Weight(double heapBytes, double threads) {
        static Weight of(BenchProcess member) throws TimeoutException {
            JsonObject reported = member.ask(Order.WEIGH.json());
            return new Weight(reported.getDouble("heap"), reported.getDouble("threads"));
        }

        Weight minus(Weight other) {
            return new Weight(heapBytes - other.heapBytes, threads - other.threads);
        }
    }
}
