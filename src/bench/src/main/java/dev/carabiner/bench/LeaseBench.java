package dev.carabiner.bench;

import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.bench.report.Series;
import dev.carabiner.bench.report.Values;
import dev.carabiner.internal.lock.rules.LockLimits;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures what many leases cost: while they are renewed, while they are held, and afterwards. */
record LeaseBench(Stage stage, MeasuredCluster cluster) {
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration QUICK_RENEWAL_INTERVAL = Duration.ofSeconds(2);
    private static final int FEW_LEASES = 10;
    /** By then, owners no longer need their tombstones. */
    private static final Duration FORGETTING_DELAY = LockLimits.TOMBSTONE_LIFETIME.plusSeconds(15);

    static LeaseBench on(Stage stage) throws Exception {
        return new LeaseBench(stage, stage.clusters().warmed(Setup.CARABINER));
    }

    /** Starts members whose shards are large enough. Only the path of {@link #table} is warmed. */
    static LeaseBench onLargeShards(Stage stage) throws Exception {
        return new LeaseBench(stage, stage.clusters().started(Setup.LARGE_SHARDS));
    }

    /** Each member holds its part of the leases. */
    void renewals() throws Exception {
        int count = stage.rounds().sized(100_000);
        int members = cluster.members().size();
        Duration interval = stage.rounds().isQuick() ? QUICK_RENEWAL_INTERVAL : RENEWAL_INTERVAL;
        String burden = Stage.counted(count, "leases, renewed each " + interval.toSeconds() + " s");
        JsonObject keep = Order.KEEP_RENEWING
                .json()
                .put("count", (count + members - 1) / members)
                .put("millis", interval.toMillis());
        Side others = new Side("no leases", slot -> cluster.work(Api.LOCKS.separate(64), slot));
        List<Series> settled = new ArrayList<>();
        List<Series> results = stage.contest().around(others, burden, () -> cluster.askAll(keep), () -> {
            // Measure again: in the first rounds, shards were still moving to cold owners.
            settled.addAll(stage.contest()
                    .play(
                            List.of(new Side(burden, others.work())),
                            stage.rounds().warmUp()));
            stage.figures()
                    .table(
                            "no other callers",
                            List.of(Series.of(
                                    burden, cluster.rest(stage.rounds().each()))));
            cluster.askAll(Order.RELEASE.json());
        });
        stage.figures().table(LockBench.work(64), results);
        stage.figures()
                .table(LockBench.work(64) + ", after the shards have spread", List.of(settled.get(0), results.get(1)));
        Values without = results.get(1).values(Figure.RATE);
        stage.figures().aim(Aim.RENEWALS, results.get(0).values(Figure.RATE).over(without));
    }

    void table() throws Exception {
        for (int leases : stage.ifFull(1_000)) {
            fill(leases);
        }
        fill(stage.rounds().sized(50_000));
    }

    void names() throws Exception {
        int count = stage.rounds().sized(1_000_000);
        Duration delay = stage.rounds().isQuick() ? Duration.ZERO : FORGETTING_DELAY;
        Thread.sleep(delay.toMillis());
        double start = cluster.heapBytes() / 1e6;
        cluster.leader().ask(Order.USE_ONCE.json().put("count", count));
        Series after = heap("right after", cluster.heapBytes() / 1e6, start);
        Thread.sleep(delay.toMillis());
        Series later = heap(delay.toSeconds() + " s later", cluster.heapBytes() / 1e6, start);
        stage.figures()
                .table(
                        Stage.counted(count, "locks, each used once"),
                        List.of(heap("before", start, start), after, later));
        stage.figures().aim(Aim.NAMES, later.values(Figure.HEAP_ADDED));
    }

    /** One caller, at the owner and leader: a cycle is then two commits, and little else. */
    private void fill(int leases) throws Exception {
        BenchProcess owner = cluster.leader();
        JsonObject cycle = Api.LOCKS.separate(1).put("names", MeasuredCluster.locksOf(owner, LockCallers.LOCKS));
        JsonObject few = Order.FILL_SHARD.json().put("count", FEW_LEASES);
        JsonObject more = Order.FILL_SHARD.json().put("count", leases - FEW_LEASES);
        Side caller = new Side(
                Stage.counted(FEW_LEASES, "leases"), slot -> Cost.ofWork(cluster.members(), owner, cycle, slot));
        owner.ask(few);
        stage.contest().prepare(caller, stage.rounds().warmUp().dividedBy(2));
        List<Series> results = stage.contest()
                .around(caller, Stage.counted(leases, "leases"), () -> owner.ask(more), () -> {
                    owner.ask(Order.RELEASE.json());
                    owner.ask(few);
                });
        owner.ask(Order.RELEASE.json());
        stage.figures().table("one caller, in a shard with other leases", results);
    }

    private static Series heap(String when, double megabytes, double start) {
        return Series.of(when, Sample.of(Map.of(Figure.HEAP, megabytes, Figure.HEAP_ADDED, megabytes - start)));
    }
}
