package dev.carabiner.sim.service;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.sim.SimDirectories;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Causes the faults of hosts with data directories. It spares no quorum, and no operator helps. */
final class SimulationOutages {
    static final String ON_MAJORITY = "power lost on a majority of the voters";
    static final String ON_ALL = "power lost on all hosts";

    /** A supervisor kills a member whose shutdown takes longer. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    /** Most outages leave the service this long to come back, or it would grant nothing that can be lost. */
    private static final Duration RESPITE = Duration.ofSeconds(6);

    /** How long an outage waits for the moment at which it is aimed. */
    private static final Duration AIM_TIMEOUT = Duration.ofSeconds(2);

    /** How long all voters are sound, and have to commit, before one of them loses its directory. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private final SimulationCluster cluster;
    private final SimDirectories directories;
    private final List<String> hosts;
    private final Consumer<SimulationNode> disconnect;
    private final SimScheduler scheduler;
    private final SimGroup group;
    private final Random random;

    // Owned by the simulation, which has one thread.
    private long respiteUntilNanos;

    /** @param disconnect tells the clients of a member that it has ended */
    SimulationOutages(
            SimulationCluster cluster, SimDirectories directories, int hosts, Consumer<SimulationNode> disconnect) {
        this.cluster = cluster;
        this.directories = directories;
        this.hosts = IntStream.range(0, hosts).mapToObj(i -> "n" + i).toList();
        this.disconnect = disconnect;
        this.scheduler = cluster.scheduler();
        this.group = cluster.members().group();
        this.random = scheduler.random();
    }

    /** Ends some hosts at once. Most lose their power; on the others only the process dies. */
    void cutPower() {
        if (!isDue()) {
            return;
        }
        aim();
        List<String> voters = group.voters().stream()
                .flatMap(voter -> VoterIds.nameOf(voter).stream())
                .toList();
        int majority = group.latest().map(Generation::majority).orElse(Integer.MAX_VALUE);
        List<String> struck = some();
        boolean mixed = random.nextInt(3) == 0;
        List<String> dark =
                struck.stream().filter(name -> !mixed || random.nextBoolean()).toList();
        scheduler.note("outage of " + struck + ", without power: " + dark);
        reachedIf(dark.size() == hosts.size(), ON_ALL);
        reachedIf(dark.stream().filter(voters::contains).count() >= majority, ON_MAJORITY);
        reachedIf(dark.stream().anyMatch(directories::hasUnsynced), "power lost before a single voter's sync");
        struck.forEach(this::kill);
        dark.forEach(name -> directories.disk(name).losePower());
        struck.forEach(this::startSoon);
        if (random.nextInt(6) == 0) {
            String first = struck.get(0);
            cluster.start(first);
            scheduler.runFor(scheduler.between(Duration.ZERO, SimDisk.QUICK.multipliedBy(3)));
            kill(first);
            directories.disk(first).losePower();
            startSoon(first);
        }
    }

    private boolean isDue() {
        boolean due = scheduler.nowNanos() >= respiteUntilNanos || random.nextInt(10) == 0;
        if (due) {
            respiteUntilNanos = scheduler.nowNanos() + RESPITE.toNanos();
        }
        return due;
    }

    /** Mostly waits until a lock has just changed or a generation has begun, for only then can much be lost. */
    private void aim() {
        int moment = random.nextInt(4);
        if (moment == 0) {
            return;
        }
        if (moment == 1) {
            Optional<Generation> before = group.latest();
            await(() -> !group.latest().equals(before));
        } else {
            int before = writes();
            await(() -> writes() > before || hosts.stream().anyMatch(directories::hasUnsynced));
        }
        scheduler.runFor(scheduler.between(Duration.ZERO, SimDisk.QUICK.multipliedBy(random.nextInt(4))));
    }

    private int writes() {
        return cluster.registers().stream()
                .mapToInt(register -> register.writes().size())
                .sum();
    }

    private void await(BooleanSupplier moment) {
        long end = scheduler.nowNanos() + AIM_TIMEOUT.toNanos();
        while (scheduler.nowNanos() < end && !moment.getAsBoolean()) {
            scheduler.step();
        }
    }

    /** Returns any hosts, and often all. */
    private List<String> some() {
        List<String> all = new ArrayList<>(hosts);
        Collections.shuffle(all, random);
        return all.subList(0, random.nextInt(3) == 0 ? all.size() : 1 + random.nextInt(all.size()));
    }

    private void reachedIf(boolean reached, String what) {
        if (reached) {
            cluster.history().reached(what);
        }
    }

    private void kill(String name) {
        for (SimulationNode node : cluster.started()) {
            if (node.member().name().equals(name) && !node.context().isKilled()) {
                cluster.kill(node);
                disconnect.accept(node);
            }
        }
        directories.killStarting(name);
    }

    /** Some hosts stay away for longer than the others wait for them after a restart. */
    private void startSoon(String name) {
        Duration most = Duration.ofSeconds(random.nextInt(8) == 0 ? 15 : 1);
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, most), () -> cluster.start(name));
    }

    /** Lets one disk or several be slow or full, or fail a sync, for a while. */
    void sickenDisks() {
        int kind = random.nextInt(6);
        if (kind < 2 && !isDue()) {
            return;
        }
        for (String name : random.nextBoolean() ? some() : some().subList(0, 1)) {
            SimDisk disk = directories.disk(name);
            scheduler.note("the disk of " + name + (kind == 0 ? " is full" : kind == 1 ? " fails a sync" : " is slow"));
            switch (kind) {
                case 0 -> disk.full(true);
                case 1 -> disk.failNextSync();
                case 2 -> disk.slow(Duration.ofMillis(800));
                case 3 ->
                    disk.delaySyncs(Duration.ofMillis(List.of(300, 900, 3_000).get(random.nextInt(3))));
                default -> disk.slow(Duration.ofMillis(40));
            }
            scheduler.world().runAfter(scheduler.between(Duration.ZERO, Duration.ofSeconds(6)), disk::heal);
        }
    }

    /** Deletes or damages one directory, if all voters are sound. */
    void loseDirectory() {
        if (!isSound() || random.nextBoolean()) {
            return;
        }
        Duration since = scheduler.elapsed();
        scheduler.runFor(SETTLING);
        // On a bad network, the seal of a shutdown that was cut short can stay in the log for long.
        // It may park the group on the very voter that is struck here. No write commits past it.
        if (!isSound() || !hasCommittedWriteAskedSince(since)) {
            return;
        }
        String name = some().get(0);
        kill(name);
        if (random.nextBoolean()) {
            cluster.history().reached("a deleted directory");
            directories.delete(name);
        } else {
            cluster.history().reached("a flipped bit");
            directories.flipBit(name);
        }
        startSoon(name);
    }

    private boolean hasCommittedWriteAskedSince(Duration since) {
        return cluster.registers().stream()
                .flatMap(register -> register.writes().stream())
                .anyMatch(write -> write.asked().compareTo(since) >= 0);
    }

    /** Whether all hosts run, and all voters have their state on their disks. */
    boolean isSound() {
        return group.isComplete()
                && cluster.running().size() == hosts.size()
                && hosts.stream().allMatch(directories::isSound);
    }

    /** Stops some members in order, at once or one after the other. */
    void shutDown() {
        if (!isDue()) {
            return;
        }
        List<String> names = some();
        reachedIf(names.size() == hosts.size(), "a shutdown of all members with directories");
        Duration gap = Duration.ofMillis(random.nextBoolean() ? 0 : 700);
        for (String name : names) {
            cluster.running().stream()
                    .filter(node -> node.member().name().equals(name) && node.hasJoined())
                    .forEach(this::shutDown);
            scheduler.runFor(scheduler.between(Duration.ZERO, gap));
        }
    }

    void shutDown(SimulationNode node) {
        String name = node.member().name();
        cluster.drain(node, () -> {
            cluster.history().reached("a shutdown that has closed its journal");
            disconnect.accept(node);
            startSoon(name);
        });
        scheduler.world().runAfter(SHUTDOWN_TIMEOUT, () -> {
            if (!node.context().isKilled()) {
                kill(name);
                startSoon(name);
            }
        });
    }

    /** Heals all disks, and kills the members that are still shutting down, so that all can start. */
    void end() {
        group.failNoApply();
        hosts.forEach(name -> directories.disk(name).heal());
        for (SimulationNode node : cluster.started()) {
            if (!node.context().isKilled() && !cluster.running().contains(node)) {
                kill(node.member().name());
            }
        }
    }
}
