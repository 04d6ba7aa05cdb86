package dev.carabiner.sim.service;

import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.service.SpreadCluster.Host;
import dev.carabiner.sim.service.SpreadWork.Worker;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs a healthy participant beside a bad rollout: participants whose starts fail, or a process in
 * a crash loop. It checks that the healthy one runs all partitions while the trouble goes on.
 */
final class RolloutSimulation {
    private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STEP = Duration.ofMillis(250);

    private final SpreadCluster cluster;
    private final SimScheduler scheduler;
    private final SpreadWork work;
    private final Story story;
    private final int count;
    private final Host member;
    private boolean crashing;

    enum Story {
        FAILING_STARTS,
        CRASH_LOOP,
        REST
    }

    RolloutSimulation(long seed, Story story) {
        this.cluster = new SpreadCluster(seed);
        this.scheduler = cluster.scheduler;
        this.work = new SpreadWork(cluster);
        this.story = story;
        this.count = 8 + scheduler.random().nextInt(25);
        this.member = cluster.start();
    }

    /** Returns a summary, which is the same for each run of a seed. */
    String run() {
        Worker healthy = join();
        await("FirstShares", Duration.ofSeconds(15), work::isEven);
        switch (story) {
            case FAILING_STARTS -> failStarts(healthy);
            case CRASH_LOOP -> crashAgainAndAgain(healthy);
            case REST -> rest();
        }
        scheduler.runFor(STEP);
        return work.starts + " starts, trace " + scheduler.traceHash();
    }

    private void failStarts(Worker healthy) {
        Duration delay = Duration.ofSeconds(
                List.of(0, 0, 2, 5, 15).get(scheduler.random().nextInt(5)));
        List<Worker> failing = IntStream.rangeClosed(0, scheduler.random().nextInt(7))
                .mapToObj(each -> {
                    Worker worker = join();
                    worker.broken = true;
                    worker.failureDelay = delay;
                    scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
                    return worker;
                })
                .toList();
        scheduler.runFor(Duration.ofSeconds(1));
        await("HealthyRunsAll", TAKEOVER_TIMEOUT, () -> healthy.running().size() == count);
        if (scheduler.chance(0.5)) {
            failing.forEach(worker -> worker.broken = false);
            await("EvenAgain", Duration.ofSeconds(130), work::isEven);
        } else {
            int quota = count / (failing.size() + 1);
            await("Offers", Duration.ofSeconds(40), () -> healthy.running().size() < count);
            await("HealthyRunsAllAgain", TAKEOVER_TIMEOUT, () -> {
                cluster.check(healthy.running().size() >= quota, "OffersSpareTheQuota", healthy.running());
                return healthy.running().size() == count;
            });
        }
    }

    private void crashAgainAndAgain(Worker healthy) {
        Duration period = Duration.ofMillis(2_000 + 500L * scheduler.random().nextInt(7));
        crashing = true;
        crashLoop(scheduler.chance(0.5) ? period : scheduler.between(Duration.ofMillis(100), period), period);
        scheduler.runFor(TAKEOVER_TIMEOUT);
        int starts = work.starts;
        cluster.check(
                healthy.running().size() == count,
                "HealthyRunsAll",
                healthy.running().size(),
                count,
                period);
        scheduler.runFor(Duration.ofSeconds(10));
        cluster.check(work.starts == starts, "HealthyKeepsAll", work.starts - starts);
        crashing = false;
        var _ = join();
        await("EvenAgain", Duration.ofSeconds(40), work::isEven);
    }

    private void crashLoop(Duration life, Duration period) {
        if (crashing) {
            Worker worker = join();
            scheduler.world().runAfter(life, worker::crash);
            scheduler.world().runAfter(period, () -> crashLoop(life, period));
        }
    }

    private void rest() {
        int participants = 2 + scheduler.random().nextInt(10);
        IntStream.range(1, participants).forEach(each -> {
            var _ = join();
        });
        await("Even", Duration.ofSeconds(5), work::isEven);
        scheduler.runFor(Duration.ofSeconds(2));
        cluster.requests.clear();
        scheduler.runFor(Duration.ofSeconds(20));
        long reads = cluster.requestsOf("lock.get") + cluster.requestsOf("watch.start");
        cluster.check(reads <= 11L * participants, "OneReadInTwoSeconds", participants, cluster.requests);
        cluster.check(
                cluster.requestsOf("lock.names") <= 5L * participants,
                "OneListInFiveSeconds",
                participants,
                cluster.requests);
    }

    private Worker join() {
        return work.join(cluster.connect(member), count);
    }

    private void await(String what, Duration bound, BooleanSupplier condition) {
        for (Duration left = bound; !condition.getAsBoolean(); left = left.minus(STEP)) {
            if (left.isZero()) {
                throw new AssertionError(what + " at " + scheduler.elapsed() + ": " + story + ", "
                        + work.present().stream().map(Worker::toString).toList() + " of " + count);
            }
            scheduler.runFor(STEP);
        }
    }
}
