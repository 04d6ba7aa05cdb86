package dev.carabiner.sim.service;

import static dev.carabiner.sim.service.LoadCallers.DILIGENT;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Simulates one crowd on slow members, beside a bystander that holds a few leases and keeps taking
 * free locks. The seed picks the load, its size, the speed of the members, and where the callers are.
 * In a third of the seeds, the members are 120 ms apart.
 */
final class LoadSimulation {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final Duration BYSTANDER_INTERVAL = Duration.ofMillis(250);
    private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration FAR = Duration.ofMillis(120);
    private static final Duration BYSTANDER_TIMEOUT = Duration.ofSeconds(3);

    /** Half the time after which a coordinator repeats a command that got no reply. */
    private static final Duration IDLE_RELEASE_TIMEOUT = Duration.ofMillis(500);

    /** What the windows of all members may add up to, however large the crowd is. */
    private static final long WINDOW_BYTES_LIMIT = 128 << 10;

    /** What one copy of a large wait counts for. Waits that an owner has queued are reclaimed outside the windows. */
    private static final long WAIT_BYTES_LIMIT = 1 << 10;

    private static final double COMMANDS_A_REQUEST_LIMIT = 2;

    /** What the crowd does. */
    enum Load {
        BURST,
        READERS,
        DRAIN,
        KILL,
        OUTAGE,
        POLLING
    }

    /** The worst that a run has seen, and how often its shards were spread or gathered. */
    record Summary(
            Load load, long queuedBytes, double commandsARequest, Duration bystanderWait, int placementChanges) {}

    private final Load load;
    private final boolean far;
    private final LoadCluster cluster;
    private final SimScheduler scheduler;
    private final LoadCallers crowd;
    private final LoadCallers bystander;

    // Owned by the simulation, which has one thread.
    private final Map<String, String> violations = new LinkedHashMap<>();
    private boolean bystanderWorks;
    private long mostQueuedBytes;
    private int mostQueuedWaits;
    private int otherRequests;

    LoadSimulation(long seed) {
        this.load = Load.values()[Math.floorMod(seed, Load.values().length)];
        this.cluster = new LoadCluster(seed);
        this.far = seed / Load.values().length % 3 == 2;
        cluster.moveApart(far ? FAR : Duration.ZERO);
        this.scheduler = cluster.scheduler;
        this.crowd = callers(between(1, 4));
        this.bystander = callers(1);
    }

    private LoadCallers callers(int connections) {
        int firstSurvivor = load == Load.DRAIN || load == Load.KILL ? 1 : 0;
        return new LoadCallers(
                scheduler, cluster.running().get(between(firstSurvivor, 2)), connections, this::violated);
    }

    /**
     * Runs the load until the cluster is at rest.
     *
     * @throws LockSimulation.Violation if an invariant was violated
     */
    Summary run() {
        pass(Duration.ofSeconds(8));
        switch (load) {
            case BURST -> burst();
            case READERS -> readers();
            case DRAIN, KILL -> holdWhileTheOwnerEnds();
            case OUTAGE -> outage();
            case POLLING -> polling();
        }
        crowd.releaseAll();
        await("the end of the crowd", crowd::isServed);
        await("the gathering of the shards", cluster::isGathered);
        bystanderWorks = false;
        bystander.releaseAll();
        await("rest", () -> bystander.isServed() && cluster.running().stream().allMatch(LoadSimulation::isAtRest));
        long commands = cluster.traffic.commands();
        pass(Duration.ofSeconds(5));
        check("Rest", cluster.traffic.commands() - commands, 0L);
        cluster.moveApart(Duration.ZERO);
        releaseManyAtOnce();
        return judge();
    }

    /** Fills one message with releases for all shards, while the members have nothing else to do. */
    private void releaseManyAtOnce() {
        LoadCallers holder = new LoadCallers(scheduler, cluster.running().get(between(0, 1)), 1, this::violated);
        for (int i = between(40, 80); i > 0; i--) {
            holder.hold("idle/" + i, DILIGENT);
        }
        await("the last leases", holder::isServed);
        holder.releaseAll();
        await("the last releases", holder::isServed);
        check("IdleRelease", holder.longestRelease(), IDLE_RELEASE_TIMEOUT);
        otherRequests += holder.requests();
    }

    private void burst() {
        startBystander();
        for (int i = between(3_000, 4_000); i > 0; i--) {
            crowd.cycle(i % 50 == 0 ? "contended" : "order/" + i, DILIGENT);
        }
    }

    private void readers() {
        startBystander();
        crowd.hold("catalog", DILIGENT);
        await("the writer", crowd::isServed);
        for (int i = between(1_200, 1_600); i > 0; i--) {
            crowd.hold("catalog", DILIGENT.shared());
        }
        pass(Duration.ofMillis(between(1_000, 9_000)));
        crowd.releaseAll();
        await("the readers", crowd::isServed);
        pass(DILIGENT.ttl());
    }

    private void holdWhileTheOwnerEnds() {
        startBystander();
        // The slowest member can release so many within their time to live, after which a release gives up.
        for (int i = between(1_800, 2_400); i > 0; i--) {
            crowd.hold("order/" + i, DILIGENT);
        }
        await("the leases", crowd::isServed);
        await("the spreading of the shards", () -> !cluster.isGathered());
        pass(Duration.ofMillis(between(0, 5_000)));
        LoadCluster.Host owner = cluster.running().get(0);
        if (load == Load.DRAIN) {
            owner.member()
                    .context()
                    .run(() -> owner.member().membership().leave().onSuccess(left -> owner.locks()
                            .broadcastRingVersion()));
            passUntil(HANDOVER_TIMEOUT, owner.locks()::isIdle);
        }
        cluster.kill(owner);
        pass(DILIGENT.ttl().plusSeconds(2));
    }

    /** Some waits are queued before the outage, and most begin in it. No lease of ten seconds could outlast it. */
    private void outage() {
        LockOptions large = DILIGENT.heldBy("h".repeat(200));
        String prefix = "n".repeat(200);
        crowd.hold(prefix, DILIGENT.withTtl(Duration.ofMinutes(10)));
        await("the holder", crowd::isServed);
        for (int i = between(50, 200); i > 0; i--) {
            crowd.cycle(prefix, large);
        }
        pass(Duration.ofSeconds(2));
        cluster.registersDown(true);
        for (int i = between(1_000, 1_500); i > 0; i--) {
            crowd.cycle(i % 50 == 0 ? prefix : prefix + i, large);
        }
        pass(Duration.ofMillis(between(20_000, 60_000)));
        cluster.registersDown(false);
    }

    /** A crowd reads a large lock. Beside it, one client reads it too, and one a small lock. */
    private void polling() {
        startBystander();
        int holders = between(600, 700);
        for (int i = 0; i < holders; i++) {
            crowd.hold("catalog", DILIGENT.shared());
        }
        await("the holders", crowd::isServed);
        LoadReaders readers = new LoadReaders(cluster, cluster.running().get(between(0, 2)), this::violated);
        int connections = between(1, 10);
        for (int i = 0; i < connections; i++) {
            readers.start(new LoadReaders.Client("crowd " + i, "catalog", holders, 500 / connections));
        }
        readers.start(new LoadReaders.Client("modest", "catalog", holders, 1));
        readers.start(new LoadReaders.Client("crowd 0", "kept/0", 1, 1));
        pass(DILIGENT.ttl().plusSeconds(2));
        readers.stop();
        await("the reads", readers::isServed);
        otherRequests += readers.requests();
    }

    private void startBystander() {
        for (int i = 0; i < 8; i++) {
            bystander.hold("kept/" + i, DILIGENT);
        }
        bystanderWorks = true;
        takeAFreeLock();
        pass(Duration.ofMillis(between(500, 4_000)));
    }

    private void takeAFreeLock() {
        if (bystanderWorks) {
            bystander.cycle("free/" + bystander.requests(), DILIGENT);
            scheduler.world().runAfter(BYSTANDER_INTERVAL, this::takeAFreeLock);
        }
    }

    private static boolean isAtRest(LoadCluster.Host host) {
        LockStats stats = host.stats();
        return stats.leases() + stats.queued() + stats.callers() + stats.backlog() == 0 && stats.inboxBytes() == 0;
    }

    private void await(String what, BooleanSupplier condition) {
        passUntil(PHASE_TIMEOUT, condition);
        if (!condition.getAsBoolean()) {
            violated("Liveness", what + " is late");
            Summary unused = judge();
        }
    }

    private void pass(Duration span) {
        passUntil(span, () -> false);
    }

    private void passUntil(Duration limit, BooleanSupplier condition) {
        long endNanos = scheduler.nowNanos() + limit.toNanos();
        while (scheduler.nowNanos() < endNanos && !condition.getAsBoolean()) {
            cluster.pass(SAMPLE_INTERVAL);
            List<LockStats> all =
                    cluster.running().stream().map(LoadCluster.Host::stats).toList();
            long inboxBytes = all.stream().mapToLong(LockStats::inboxBytes).sum();
            mostQueuedBytes = Math.max(mostQueuedBytes, inboxBytes + cluster.traffic.flyingBytes());
            mostQueuedWaits = Math.max(
                    mostQueuedWaits, all.stream().mapToInt(LockStats::queued).sum());
        }
    }

    private Summary judge() {
        double commands =
                (double) cluster.traffic.commands() / (crowd.requests() + bystander.requests() + otherRequests);
        check(
                "QueuedBytes",
                mostQueuedBytes,
                (far ? LockLimits.WINDOW_GROWTH_LIMIT : 1) * WINDOW_BYTES_LIMIT + mostQueuedWaits * WAIT_BYTES_LIMIT);
        check("CommandsARequest", commands, COMMANDS_A_REQUEST_LIMIT);
        // A change of owner adds its round trips.
        Duration timeout = BYSTANDER_TIMEOUT.plus(FAR.multipliedBy(far ? 15 : 0));
        check("BystanderWait", bystander.longestWait(), timeout);
        // A member sends its releases in order, so one can wait behind all of the crowd's.
        check(
                "BystanderRelease",
                bystander.longestRelease(),
                bystander.sharesMemberWith(crowd) ? DILIGENT.ttl() : timeout);
        crowd.checkOrder();
        if (!violations.isEmpty()) {
            throw new LockSimulation.Violation(
                    List.copyOf(violations.keySet()), load + ", " + violations.values(), null);
        }
        return new Summary(
                load, mostQueuedBytes, commands, bystander.longestWait(), cluster.members.placementChanges());
    }

    private <T extends Comparable<T>> void check(String invariant, T found, T most) {
        if (found.compareTo(most) > 0) {
            violated(invariant, found + " (expected: at most " + most + ")");
        }
    }

    private void violated(String invariant, String what) {
        violations.putIfAbsent(invariant, what + " at " + scheduler.elapsed());
    }

    private int between(int least, int most) {
        return least + scheduler.random().nextInt(most - least + 1);
    }
}
