package dev.carabiner.sim.service;

import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.service.SpreadCluster.Host;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs entities whose steps are slow, call each other, or never end, on a healthy cluster. It checks
 * that partitions move and messages are answered while the traffic goes on.
 */
final class MoveSimulation {
    private static final int KEYS = 40;
    private static final Duration MESSAGE_INTERVAL = Duration.ofMillis(100);

    private final SpreadCluster cluster;
    private final SimScheduler scheduler;
    private final Story story;
    private final EntityHabits habits;
    private final SpreadEntities entities;
    private final int partitions;

    enum Story {
        SLOW_STEPS,
        NESTED_CALLS,
        CALLS_FROM_ELSEWHERE,
        CALLS_AT_THE_BOUND,
        HUNG_STEP
    }

    MoveSimulation(long seed, Story story) {
        this.cluster = new SpreadCluster(seed);
        this.scheduler = cluster.scheduler;
        this.story = story;
        this.partitions = 2 * (1 + scheduler.random().nextInt(3));
        this.habits = habits();
        this.entities = new SpreadEntities(cluster, habits, partitions);
    }

    private EntityHabits habits() {
        int levels = 2 + scheduler.random().nextInt(3);
        return switch (story) {
            case SLOW_STEPS -> new EntityHabits(KEYS, KEYS, 1, Duration.ofSeconds(2), false);
            case NESTED_CALLS -> new EntityHabits(KEYS, KEYS, levels, Duration.ofMillis(150), false);
            case CALLS_FROM_ELSEWHERE -> new EntityHabits(KEYS, KEYS, 2, Duration.ofMillis(40), true);
            case CALLS_AT_THE_BOUND ->
                new EntityHabits(
                        KEYS,
                        1 + scheduler.random().nextInt(6),
                        levels,
                        Duration.ofMillis(scheduler.chance(0.5) ? 20 : 60),
                        false);
            case HUNG_STEP -> new EntityHabits(KEYS, KEYS, 1, Duration.ofMillis(40), false);
        };
    }

    /** Returns a summary, which is the same for each run of a seed. */
    String run() {
        Host first = cluster.start();
        entities.join(first);
        entities.connect(cluster.start());
        await("FirstShares", Duration.ofSeconds(15), () -> entities.partitionsAt(first) == partitions, false);
        switch (story) {
            case SLOW_STEPS -> moveBackAndForth(first, Duration.ofSeconds(6));
            case NESTED_CALLS -> moveBackAndForth(first, Duration.ofSeconds(20));
            case CALLS_FROM_ELSEWHERE -> closeAfterTraffic(first);
            case CALLS_AT_THE_BOUND -> askAllAtOnce();
            case HUNG_STEP -> serveBesideAHungStep(first);
        }
        scheduler.runFor(MESSAGE_INTERVAL); // The last messages leave.
        await("AllAnswered", Duration.ofSeconds(35), entities::isSettled, false);
        return entities.sent + " messages, trace " + scheduler.traceHash();
    }

    private void moveBackAndForth(Host first, Duration bound) {
        traffic(Duration.ofSeconds(2));
        Host second = join();
        await("MovesUnderTraffic", bound, () -> entities.partitionsAt(second) == partitions / 2, true);
        cluster.drain(first);
        await("DrainsUnderTraffic", bound, () -> entities.partitionsAt(second) == partitions, true);
    }

    private void closeAfterTraffic(Host first) {
        Host second = join();
        traffic(Duration.ofSeconds(2));
        entities.close(first);
        traffic(Duration.ofMillis(500));
        await("MovesAfterTraffic", Duration.ofSeconds(30), () -> entities.partitionsAt(second) == partitions, false);
    }

    private void askAllAtOnce() {
        if (scheduler.chance(0.5)) {
            Host second = join();
            await("Shares", Duration.ofSeconds(5), () -> entities.partitionsAt(second) == partitions / 2, false);
        }
        IntStream.range(0, KEYS).forEach(message -> entities.sendOne(cluster.any()));
    }

    private void serveBesideAHungStep(Host first) {
        traffic(Duration.ofSeconds(1));
        entities.hangNextStep();
        traffic(Duration.ofSeconds(1));
        Host second = join();
        entities.close(first);
        await("OthersMove", Duration.ofSeconds(5), () -> entities.partitionsAt(second) >= partitions - 1, true);
        traffic(Duration.ofSeconds(12));
    }

    private Host join() {
        Host host = cluster.start();
        entities.join(host);
        return host;
    }

    private void traffic(Duration span) {
        long endNanos = scheduler.nowNanos() + span.toNanos();
        await("", span.plusSeconds(1), () -> scheduler.nowNanos() >= endNanos, true);
    }

    private void await(String what, Duration bound, BooleanSupplier condition, boolean underTraffic) {
        for (Duration left = bound; !condition.getAsBoolean(); left = left.minus(MESSAGE_INTERVAL)) {
            if (left.isZero()) {
                throw new AssertionError(what + " at " + scheduler.elapsed() + ": " + story + ", " + habits);
            }
            if (underTraffic) {
                entities.sendOne(cluster.any());
            }
            scheduler.runFor(MESSAGE_INTERVAL);
        }
    }
}
