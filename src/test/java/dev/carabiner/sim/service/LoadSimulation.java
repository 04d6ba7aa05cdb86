package dev.carabiner.sim.service;

import static dev.carabiner.sim.service.LoadCallers.DILIGENT;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.service.LoadCluster.Machines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Simulates one crowd on slow members, beside a bystander that holds a few leases and keeps taking
 * free locks. The seed picks the {@link Scenario}, the size of the load, and the time of the fault.
 */
final class LoadSimulation {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(60);
    private static final Duration BYSTANDER_INTERVAL = Duration.ofMillis(250);
    private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration FAR = Duration.ofMillis(120);
    private static final Duration BYSTANDER_TIMEOUT = Duration.ofSeconds(3);

    /** With many more requests open after a fault, a member would take the bystander for a crowd. */
    private static final int BYSTANDER_LIMIT = 16;

    /** Half the time after which a coordinator repeats a command that got no reply. */
    private static final Duration IDLE_RELEASE_TIMEOUT = Duration.ofMillis(500);

    /** What the windows of all members may add up to, however large the crowd is. */
    private static final long WINDOW_BYTES_LIMIT = 2 << 20;

    /** The copies of a large wait, which is reclaimed outside the windows: from the old owner, and twice from a new one. */
    private static final long WAIT_BYTES_LIMIT = 2 << 10;

    /** The size of a holder in a document, times the four large reads that a member has in flight beside its windows. */
    private static final long READ_BYTES_LIMIT = 4 * 64;

    private static final double COMMANDS_A_REQUEST_LIMIT = 2;

    /** What the crowd does. */
    enum Load {
        BURST,
        READERS,
        HOLDING,
        OUTAGE,
        POLLING
    }

    /**
     * What a run is about.
     *
     * @param far whether the members are 120 ms apart
     * @param embedded whether the callers run inside members, and not in clients
     */
    record Scenario(Load load, LoadFault.Kind fault, Machines machines, boolean far, boolean embedded) {
        /** The loads take turns, and so do the faults. An outage is fault enough. */
        static Scenario of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            Load[] loads = Load.values();
            Load load = loads[Math.floorMod(seed, loads.length)];
            LoadFault.Kind[] faults = LoadFault.Kind.values();
            LoadFault.Kind fault =
                    load == Load.OUTAGE ? LoadFault.Kind.NONE : faults[Math.floorMod(seed, faults.length)];
            boolean embedded = load == Load.OUTAGE || (!fault.strandsClient() && random.nextBoolean());
            // The windows of a client cannot be scaled.
            Machines machines = embedded && random.nextInt(4) > 0 ? Machines.SCALED : Machines.STARVED;
            return new Scenario(load, fault, machines, random.nextInt(3) == 0, embedded);
        }
    }

    /** The worst that a run has seen, and how often its shards were spread or gathered. */
    record Summary(
            Scenario scenario,
            long queuedBytes,
            double commandsARequest,
            Duration bystanderWait,
            int moves,
            int placementChanges) {}

    private final Scenario scenario;
    private final boolean manyHolders;
    private final LoadFault fault;
    private final LoadCluster cluster;
    private final SimScheduler scheduler;
    private final LoadCallers crowd;
    private final LoadCallers bystander;

    // Owned by the simulation, which has one thread.
    private final Map<String, String> violations = new LinkedHashMap<>();
    private final Set<LoadCluster.Host> hostsWithCallers = new HashSet<>();
    private boolean bystanderWorks;
    private long mostQueuedBytes;
    private int mostQueuedWaits;
    private int polledHolders;
    private int otherRequests;
    private long probes;

    LoadSimulation(long seed, Scenario scenario) {
        this.scenario = scenario;
        this.cluster = new LoadCluster(seed, scenario.machines(), scenario.far() ? FAR : Duration.ZERO);
        this.scheduler = cluster.scheduler;
        this.fault = new LoadFault(cluster);
        if (scenario.far()) {
            cluster.traffic.onHandover(fault::noteFarHandover);
        }
        this.manyHolders =
                scenario.machines() == Machines.STARVED && (scenario.load() != Load.HOLDING || scheduler.chance(0.5));
        int connections = manyHolders ? between(10, 30) : between(1, 4);
        this.crowd = scenario.embedded() ? embedded(survivor(), connections) : clients("crowd", connections);
        this.bystander = scenario.embedded() ? embedded(survivor(), 1) : clients("bystander", 1);
    }

    private LoadCallers embedded(LoadCluster.Host host, int connections) {
        LoadCallers callers = new LoadCallers(scheduler, host.member().context(), fault, this::violated);
        for (int i = 0; i < connections; i++) {
            callers.embedIn(host, scenario.machines().scale);
        }
        return callers;
    }

    private LoadCallers clients(String name, int count) {
        SimContext loop = scheduler.context(name, 0.001);
        LoadCallers callers = new LoadCallers(scheduler, loop, fault, this::violated);
        for (int i = 0; i < count; i++) {
            callers.add(cluster.connect(loop));
        }
        return callers;
    }

    /** Picks a member for callers that cannot leave it. */
    private LoadCluster.Host survivor() {
        List<LoadCluster.Host> hosts = new ArrayList<>(cluster.running());
        if (scenario.fault() != LoadFault.Kind.NONE) {
            hosts.remove(victim());
        }
        LoadCluster.Host host = hosts.get(between(0, hosts.size() - 1));
        hostsWithCallers.add(host);
        return host;
    }

    private LoadCluster.Host victim() {
        LoadCluster.Host leader = cluster.running().get(0);
        return scenario.fault().strandsClient()
                ? cluster.hostOf(bystander.clients().get(0)).orElse(leader)
                : leader;
    }

    /** Lets the fault strike soon. If the lead has moved to a member with callers inside, that one is only paused. */
    private void strikeWithin(int millis) {
        pass(Duration.ofMillis(between(0, millis)));
        if (scenario.fault() != LoadFault.Kind.NONE) {
            otherRequests += crowd.open(); // Each may have to be withdrawn, and sent again.
            fault.strike(hostsWithCallers.contains(victim()) ? LoadFault.Kind.PAUSE : scenario.fault(), victim());
        }
    }

    /**
     * Runs the load until the cluster is at rest.
     *
     * @throws LockSimulation.Violation if an invariant was violated
     */
    Summary run() {
        pass(Duration.ofSeconds(1));
        switch (scenario.load()) {
            case BURST -> burst();
            case READERS -> readers();
            case HOLDING -> holding();
            case OUTAGE -> outage();
            case POLLING -> polling();
        }
        crowd.releaseAll();
        await("the end of the crowd", crowd::isServed);
        await("the gathering of the shards", cluster::isGathered);
        bystanderWorks = false;
        bystander.releaseAll();
        await(
                "rest",
                () -> bystander.isServed()
                        && cluster.traffic.flyingBytes() == 0
                        && cluster.running().stream().allMatch(LoadSimulation::isAtRest));
        if (scenario.fault().strandsClient()) {
            pass(Duration.ofSeconds(3)); // The member that is back withdraws the acquires of its former clients.
        }
        long commands = cluster.traffic.commands();
        pass(Duration.ofSeconds(5));
        check("Rest", cluster.traffic.commands() - commands, 0L);
        cluster.moveApart(Duration.ZERO);
        releaseManyAtOnce();
        return judge();
    }

    /** Fills one message with releases for all shards, while the members have nothing else to do. */
    private void releaseManyAtOnce() {
        LoadCallers holder = embedded(cluster.running().get(between(0, 1)), 1);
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
        strikeWithin(3_000);
        pass(LoadFault.ABSENCE);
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
        strikeWithin(5_000);
        await("the readers", crowd::isServed);
        pass(LoadFault.ABSENCE);
    }

    private void holding() {
        startBystander();
        // The slowest member can release so many within their time to live, after which a release gives up.
        // Many holders need a command for nearly each lease. With as many, that alone would fill a cold, starved owner.
        for (int i = manyHolders ? between(400, 600) : between(1_800, 2_400); i > 0; i--) {
            crowd.hold("order/" + i, DILIGENT);
        }
        await("the leases", crowd::isServed);
        if (scenario.machines() == Machines.SCALED) {
            await("the spreading of the shards", () -> !cluster.isGathered());
        }
        strikeWithin(5_000);
        pass(LoadFault.ABSENCE);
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
        crowd.forfeitPlaces(); // The outage keeps their member from reclaiming them, so the owner drops them.
        pass(Duration.ofSeconds(2));
        cluster.running().forEach(host -> host.member().membership().onChange(this::forfeitPlacesIfRemoved));
        Duration outage = Duration.ofMillis(between(20_000, 60_000));
        cluster.running().forEach(host -> cluster.cutOff(host, outage));
        for (int i = between(1_000, 1_500); i > 0; i--) {
            crowd.cycle(i % 50 == 0 ? prefix : prefix + i, large);
        }
        pass(outage);
        probes = outage.toSeconds() * scenario.machines().shards; // One a second for each shard, whatever the crowd.
    }

    /** The first two members to meet after an outage take the third for dead, and drop its waits or its shards. */
    private void forfeitPlacesIfRemoved(RingView view) {
        if (view.members().size() < cluster.running().size()) {
            crowd.forfeitPlaces();
        }
    }

    /** A crowd reads a large lock. Beside it, one client reads it too, and one a small lock. */
    private void polling() {
        startBystander();
        if (scheduler.chance(0.5)) {
            // The shards are spread, so the owner of the lock may need two round trips for a commit.
            cluster.ballast(RingView.LARGE_TABLE_BYTES);
        }
        int holders = between(600, 700);
        polledHolders = holders;
        for (int i = 0; i < holders; i++) {
            crowd.hold("catalog", DILIGENT.shared());
        }
        await("the holders", crowd::isServed);
        LoadReaders readers = new LoadReaders(cluster, survivor(), fault, this::violated);
        int connections = between(1, 10);
        for (int i = 0; i < connections; i++) {
            readers.start(new LoadReaders.Client("crowd " + i, "catalog", holders, 500 / connections));
        }
        readers.start(new LoadReaders.Client("modest", "catalog", holders, 1));
        readers.start(new LoadReaders.Client("crowd 0", "kept/0", 1, 1));
        strikeWithin(3_000);
        pass(LoadFault.ABSENCE);
        readers.stop();
        await("the reads", readers::isServed);
        otherRequests += readers.requests();
        cluster.ballast(0);
    }

    private void startBystander() {
        for (int i = 0; i < (scenario.machines() == Machines.STARVED ? 32 : 8); i++) {
            bystander.hold("kept/" + i, DILIGENT);
        }
        bystanderWorks = true;
        takeAFreeLock();
        pass(Duration.ofMillis(between(500, 4_000)));
    }

    private void takeAFreeLock() {
        if (bystanderWorks) {
            if (bystander.open() < BYSTANDER_LIMIT) {
                bystander.cycle("free/" + bystander.requests(), DILIGENT);
            }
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
            var _ = judge();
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
        double commands = (double) (cluster.traffic.commands() - probes)
                / (crowd.requests() + bystander.requests() + otherRequests);
        // A paused owner keeps the commands that are sent to its successor again.
        int windows = (scenario.far() ? LockLimits.WINDOW_GROWTH_LIMIT : 1) * (fault.hasPaused() ? 2 : 1);
        check(
                "QueuedBytes",
                mostQueuedBytes,
                windows * WINDOW_BYTES_LIMIT / scenario.machines().scale
                        + mostQueuedWaits * WAIT_BYTES_LIMIT
                        + polledHolders * READ_BYTES_LIMIT);
        check("CommandsARequest", commands, COMMANDS_A_REQUEST_LIMIT);
        // A change of owner adds its round trips.
        Duration timeout = BYSTANDER_TIMEOUT.plus(FAR.multipliedBy(scenario.far() ? 15 : 0));
        check("BystanderWait", bystander.longestWait(), timeout);
        check("BystanderRelease", bystander.longestRelease(), timeout);
        crowd.checkOrder();
        if (!violations.isEmpty()) {
            throw new LockSimulation.Violation(
                    List.copyOf(violations.keySet()), scenario + ", " + violations.values(), null);
        }
        return new Summary(
                scenario,
                mostQueuedBytes,
                commands,
                bystander.longestWait(),
                crowd.moves() + bystander.moves(),
                cluster.members.placementChanges());
    }

    private <T extends Comparable<T>> void check(String invariant, T found, T most) {
        if (found.compareTo(most) > 0) {
            violated(invariant, found + " (expected: at most " + most + ")");
        }
    }

    private void violated(String invariant, String what) {
        scheduler.detail(() -> "violated: " + invariant + ", " + what);
        violations.putIfAbsent(invariant, what + " at " + scheduler.elapsed());
    }

    private int between(int least, int most) {
        return least + scheduler.random().nextInt(most - least + 1);
    }
}
