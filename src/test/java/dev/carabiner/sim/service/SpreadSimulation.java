package dev.carabiner.sim.service;

import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.service.SpreadCluster.Host;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs partitions and entities on the lock service. Each run begins with orderly changes, which must be
 * quick, move the least, and fail no message. Faults follow, and then all must be even and at rest again.
 */
final class SpreadSimulation {
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(5);
    /** Long enough for a participant to offer what it has adopted, twice. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(130);

    private static final Duration STEP = Duration.ofMillis(250);

    private final SpreadCluster cluster;
    private final SimScheduler scheduler;
    private final SpreadWork work;
    private final SpreadEntities entities;
    private final int count;

    SpreadSimulation(long seed) {
        this.cluster = new SpreadCluster(seed);
        this.scheduler = cluster.scheduler;
        this.work = new SpreadWork(cluster);
        boolean nests = scheduler.chance(0.5);
        this.entities = new SpreadEntities(
                cluster,
                new EntityHabits(
                        8, nests && scheduler.chance(0.5) ? 8 : 2, nests ? 2 : 1, Duration.ofMillis(40), false),
                1 + scheduler.random().nextInt(6));
        this.count = 1 + scheduler.random().nextInt(13);
    }

    /** Returns a summary, which is the same for each run of a seed. */
    String run() {
        IntStream.range(0, 3).forEach(first -> start());
        await("FirstShares", Duration.ofSeconds(15), work::isEven);
        IntStream.range(0, 2).forEach(change -> changeInOrder());
        await("AllAnswered", Duration.ofSeconds(20), entities::isSettled);

        entities.mayFail = true;
        entities.troubled = scheduler.chance(0.7);
        work.troubled = scheduler.chance(0.7);
        IntStream.range(0, 3).forEach(fault -> strike());
        entities.troubled = false;
        work.troubled = false;

        work.present().stream().filter(worker -> worker.count != count).forEach(SpreadWork.Worker::leave);
        scheduler.runFor(SpreadCluster.TTL.multipliedBy(2));
        await("EvenAgain", RECOVERY_TIMEOUT, () -> work.isEven() && entities.isSettled());
        int starts = work.starts;
        entities.mayFail = false;
        traffic(Duration.ofSeconds(1));
        scheduler.runFor(Duration.ofSeconds(12));
        await("IdleInstancesClose", Duration.ofSeconds(20), () -> entities.isSettled() && !entities.hasInstances());
        cluster.check(work.starts == starts && work.isEven(), "Rest", work.starts - starts);
        scheduler.runFor(STEP);
        return work.starts + " starts, " + entities.sent + " messages, trace " + scheduler.traceHash();
    }

    private void start() {
        Host host = cluster.start();
        work.join(host, count);
        entities.join(host);
    }

    private void changeInOrder() {
        traffic(Duration.ofMillis(500));
        List<SpreadWork.Worker> present = work.present();
        SpreadWork.Worker worker = present.get(scheduler.random().nextInt(present.size()));
        int expected = work.starts;
        if (scheduler.chance(0.5)) {
            expected += count / (present.size() + 1);
            start();
        } else {
            expected += worker.running().size();
            if (scheduler.chance(0.3)) {
                worker.leave();
            } else {
                cluster.drain(worker.host);
            }
        }
        traffic(Duration.ofSeconds(1));
        await("EvenInTime", CHANGE_TIMEOUT.minusSeconds(1), work::isEven);
        cluster.check(work.starts == expected, "FewestMoves", work.starts, expected);
    }

    private void strike() {
        Host host = cluster.any();
        Runnable heal = () -> {};
        switch (scheduler.random().nextInt(8)) {
            case 0 -> {
                cluster.kill(host);
                start();
            }
            case 1 -> {
                cluster.drain(host);
                start();
            }
            case 2 -> {
                cluster.members.pause(host.member());
                heal = () -> cluster.members.resume(host.member());
            }
            case 3 -> {
                cluster.members.engine().cutOff(Set.of(host.member().id()));
                heal = cluster.members.engine()::heal;
            }
            case 4 -> {
                cluster.registersDown(true);
                heal = () -> cluster.registersDown(false);
            }
            case 5 -> cluster.breakLock(entities.locks.group());
            case 6 -> {
                work.present().forEach(worker -> worker.broken = scheduler.chance(0.6));
                work.join(host, count);
                heal = () -> work.present().forEach(worker -> worker.broken = false);
            }
            default -> {
                work.join(cluster.any(), count + 1);
                scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(15)));
                cluster.breakLock(new PartitionLocks(SpreadWork.NAME, count).group());
            }
        }
        traffic(scheduler.between(Duration.ZERO, Duration.ofSeconds(scheduler.chance(0.5) ? 2 : 18)));
        heal.run();
    }

    private void traffic(Duration span) {
        long endNanos = scheduler.nowNanos() + span.toNanos();
        while (scheduler.nowNanos() < endNanos) {
            entities.burst(cluster.any());
            scheduler.runFor(scheduler.between(Duration.ZERO, span.dividedBy(10).plusMillis(1)));
        }
    }

    private void await(String what, Duration bound, BooleanSupplier condition) {
        for (Duration left = bound; !condition.getAsBoolean(); left = left.minus(STEP)) {
            if (left.isZero()) {
                throw new AssertionError(what + " at " + scheduler.elapsed() + ": "
                        + work.present().stream()
                                .map(worker -> worker.host + " " + worker.running())
                                .toList() + " of " + count + "\n" + scheduler);
            }
            scheduler.runFor(STEP);
        }
    }
}
