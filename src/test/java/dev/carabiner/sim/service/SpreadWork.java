package dev.carabiner.sim.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Participant;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.sim.service.SpreadCluster.Host;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The participants of one name, with the checks of what they run. */
final class SpreadWork {
    static final String NAME = "work";

    private final SpreadCluster cluster;

    // Owned by the simulation, which has one thread.
    private final List<Worker> workers = new ArrayList<>();
    private final Map<String, Long> tokens = new HashMap<>();
    boolean troubled;
    int starts;

    SpreadWork(SpreadCluster cluster) {
        this.cluster = cluster;
    }

    @CanIgnoreReturnValue
    Worker join(Host host, int count) {
        cluster.scheduler.note(host + " takes part with " + count);
        Worker worker = new Worker(host, count);
        workers.add(worker);
        host.loop().run(() -> {
            Partitions joined = host.locks()
                    .partitions(
                            NAME,
                            count,
                            LockOptions.defaults().withTtl(SpreadCluster.TTL).heldBy(worker.holder),
                            worker);
            worker.joined.complete(joined);
            joined.ready().onFailure(refused -> worker.left = true);
        });
        return worker;
    }

    /** Returns those that are meant to take part now. */
    List<Worker> present() {
        return workers.stream()
                .filter(worker -> !worker.left && cluster.isRunning(worker.host))
                .toList();
    }

    /** Whether all partitions run, the shares differ by at most one, and each participant knows all others. */
    boolean isEven() {
        List<Worker> present = present();
        IntSummaryStatistics shares =
                present.stream().mapToInt(worker -> worker.running().size()).summaryStatistics();
        return present.stream()
                .allMatch(worker -> shares.getSum() == worker.count
                        && shares.getMax() - shares.getMin() <= 1
                        && worker.joined.future().succeeded()
                        && worker.hasItsShareAmong(present.size()));
    }

    final class Worker implements PartitionHandler {
        final Host host;
        final int count;
        private final String holder = "w" + workers.size();
        private final Promise<Partitions> joined = Promise.promise();
        /** From the call of start to the end of stop. */
        private final Map<Integer, Lease> active = new TreeMap<>();

        private boolean left;
        private boolean crashed;
        boolean broken;
        Duration failureDelay = Duration.ZERO;

        Worker(Host host, int count) {
            this.host = host;
            this.count = count;
        }

        Set<Integer> running() {
            return joined.future().succeeded() ? joined.future().result().running() : Set.of();
        }

        /** The remainder belongs to the oldest. One that a younger participant has adopted is still to move. */
        private boolean hasItsShareAmong(int all) {
            List<String> holders = joined.future().result().participants().stream()
                    .map(Participant::holder)
                    .toList();
            return holders.size() == all && running().size() == (count - holders.indexOf(holder) + all - 1) / all;
        }

        void crash() {
            left = true;
            crashed = true;
            host.loop().crash();
        }

        @Override
        public String toString() {
            return holder + " runs " + running().size();
        }

        void leave() {
            cluster.scheduler.note("a participant at " + host + " leaves");
            left = true;
            joined.future()
                    .onSuccess(partitions -> host.loop()
                            .run(() -> partitions
                                    .close()
                                    .onComplete(closed -> cluster.check(
                                            active.values().stream().allMatch(host::hasLost),
                                            "ClosedMeansStopped",
                                            host,
                                            active))));
        }

        @Override
        public Future<Void> start(int partition, Lease lease) {
            starts++;
            cluster.check(
                    lease.isHeld() && lease.token() >= tokens.merge(lease.lock(), lease.token(), Math::max),
                    "StartsUnderTheNewestLease",
                    lease);
            workers.forEach(other -> other.active.forEach((running, under) -> {
                if (!other.crashed && (running == partition || other.count != count)) {
                    cluster.check(
                            other.host.hasLost(under),
                            other.count == count ? "OneRunAtATime" : "OneCountAtATime",
                            lease,
                            under);
                }
            }));
            if (broken && !failureDelay.isZero()) {
                return SpreadCluster.after(host, failureDelay).compose(late -> Future.failedFuture("no start"));
            }
            if (broken || (troubled && cluster.scheduler.chance(0.1))) {
                throw new IllegalStateException("no start");
            }
            active.put(partition, lease);
            return work().onSuccess(done -> active.put(partition, lease));
        }

        @Override
        public Future<Void> stop(int partition) {
            return troubled && cluster.scheduler.chance(0.4)
                    ? Future.failedFuture("no stop")
                    : work().onSuccess(done -> active.remove(partition));
        }

        private Future<Void> work() {
            return cluster.work(host, Duration.ofMillis(troubled && cluster.scheduler.chance(0.2) ? 12_000 : 200));
        }
    }
}
