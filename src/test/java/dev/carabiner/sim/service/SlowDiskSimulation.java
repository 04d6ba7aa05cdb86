package dev.carabiner.sim.service;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.holder.LinkedLocks;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDirectories;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.LockHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Simulates three members with data directories, of which one or all get a slow disk for a while. On
 * each member, a production holder keeps leases of 10 s and takes free locks. The seed picks the
 * disks, the time of a sync, the pace of the callers, and whether a stall has stretched the timeouts.
 */
final class SlowDiskSimulation {
    private static final int MEMBERS = 3;
    private static final int SHARDS = 4;
    private static final int KEPT_LEASES = 3;
    private static final List<Integer> SYNC_MILLIS = List.of(300, 900, 3_000);
    private static final Duration ADAPTING_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MEDIAN_LIMIT = Duration.ofMillis(100);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingFor(Duration.ofMinutes(1));
    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));
    private static final LockSettings SETTINGS =
            new LockSettings(SHARDS, true, true, Duration.ofSeconds(1), LockLimits.DEFAULT, 100, Long.MAX_VALUE);

    /** Whose disks are slow. */
    enum Victim {
        LEADER,
        FOLLOWER,
        ALL
    }

    /** How many seeds have each victim with each time of a sync. */
    static final int CASES = Victim.values().length * SYNC_MILLIS.size();

    /** @param median of the acquires of the slowest member, once the cluster has had time to adapt */
    record Summary(Victim victim, Duration sync, int leaderChanges, int lostLeases, Duration median) {}

    private final Victim victim;
    private final Duration sync;
    private final Duration pace;
    private final SimMembers members;
    private final SimScheduler scheduler;
    private final SimBus bus;
    private final SimGroup group;
    private final SimDirectories directories;
    private final List<SimRegister> registers;

    // Owned by the simulation, which has one thread.
    private final List<Caller> callers = new ArrayList<>();
    private final Map<String, String> violations = new LinkedHashMap<>();
    private Optional<String> leader = Optional.empty();
    private int leaderChanges;
    private int lostLeases;

    SlowDiskSimulation(long seed) {
        this.victim = Victim.values()[Math.floorMod(seed, Victim.values().length)];
        this.sync =
                Duration.ofMillis(SYNC_MILLIS.get(Math.floorMod(seed / Victim.values().length, SYNC_MILLIS.size())));
        this.members = new SimMembers(seed, Duration.ZERO);
        this.scheduler = members.scheduler();
        this.pace = Duration.ofMillis(scheduler.chance(0.5) ? 300 : 3_000);
        this.bus = SimBus.onConnections(members.network());
        LockHistory events = new LockHistory(scheduler, key -> 0, 0.02);
        this.group = members.keepRegisters(MEMBERS, events);
        this.directories = new SimDirectories(members, events);
        this.registers = IntStream.range(0, SHARDS)
                .mapToObj(shard -> new SimRegister(scheduler, members.network(), Shards.key(shard)))
                .toList();
        registers.forEach(register -> register.keptBy(group));
        // With a short log, a slow member also meets seals, for each of which it writes a new file.
        group.leaveTheLeadAlone(scheduler.chance(0.3) ? new LogLimits(300, 64 << 10, 100) : LogLimits.DEFAULT);
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    /** @throws LockSimulation.Violation if an invariant was violated */
    Summary run() {
        IntStream.range(0, MEMBERS).forEach(i -> directories.start("n" + i, member -> callers.add(new Caller(member))));
        pass(scheduler.between(Duration.ofSeconds(8), Duration.ofSeconds(12)));
        Caller follower = callers.stream()
                .filter(caller -> !caller.leads())
                .toList()
                .get(scheduler.random().nextInt(MEMBERS - 1));
        if (scheduler.chance(0.5)) {
            members.pause(follower.member);
            pass(Duration.ofMillis(400));
            members.resume(follower.member);
            pass(Duration.ofSeconds(1));
        }
        List<String> slow = callers.stream()
                .filter(caller ->
                        victim == Victim.ALL || (victim == Victim.LEADER ? caller.leads() : caller.equals(follower)))
                .map(caller -> caller.member.name())
                .sorted()
                .toList();
        leaderChanges = 0;
        scheduler.note("each sync of " + slow + " takes " + sync);
        slow.forEach(name -> directories.disk(name).delaySyncs(sync));
        pass(ADAPTING_TIMEOUT);
        callers.forEach(caller -> caller.acquires.clear());
        pass(Duration.ofSeconds(victim == Victim.ALL ? 60 : 20));
        Duration median =
                callers.stream().map(Caller::median).max(Duration::compareTo).orElseThrow();
        checkNamed(slow);
        check("LeaderChanges", leaderChanges, victim == Victim.FOLLOWER ? 0 : 1);
        Summary summary = new Summary(victim, sync, leaderChanges, lostLeases, median);
        slow.forEach(name -> directories.disk(name).heal());
        pass(RECOVERY_TIMEOUT);
        checkNamed(List.of());
        // If all disks need 900 ms, a request waits for more syncs than its timeout allows.
        if (victim != Victim.ALL || sync.toMillis() < 900) {
            check("NoLoss", lostLeases, 0);
        }
        if (victim != Victim.ALL) {
            check("Median", median, MEDIAN_LIMIT);
        }
        violations.putAll(directories.violations());
        if (!violations.isEmpty()) {
            throw new LockSimulation.Violation(List.copyOf(violations.keySet()), summary + ", " + violations, null);
        }
        return summary;
    }

    private void pass(Duration span) {
        for (long step = span.dividedBy(SAMPLE_INTERVAL); step > 0; step--) {
            scheduler.runFor(SAMPLE_INTERVAL);
            Optional<String> now = group.leader();
            if (now.isPresent() && !now.equals(leader)) {
                leader = now;
                leaderChanges++;
            }
        }
    }

    private void checkNamed(List<String> slow) {
        for (Caller caller : callers) {
            List<String> named = group.slowVoters(caller.member.id());
            if (!named.equals(slow)) {
                violations.putIfAbsent("Named", caller.member.id() + " names " + named + " (expected: " + slow + ")");
            }
        }
    }

    private <T extends Comparable<T>> void check(String invariant, T found, T most) {
        if (found.compareTo(most) > 0) {
            violations.putIfAbsent(invariant, found + " (expected: at most " + most + ")");
        }
    }

    /** The lock service of one member, and the holder in it. */
    private final class Caller {
        private final SimMember member;
        private final LinkedLocks locks;
        private final List<Duration> acquires = new ArrayList<>();

        Caller(SimMember member) {
            this.member = member;
            SimContext context = member.context();
            LockPorts ports = new LockPorts(member.id(), context, context, bus.port(member.id()), shard -> registers
                    .get(shard)
                    .port(member.id(), context));
            LockMember service = new LockMember(ports, member.membership(), SETTINGS);
            bus.listen(member.id(), service::onMessage);
            context.enter(service::start);
            CoordinatorLink link = new CoordinatorLink(Principal.ANYBODY, BOUNDS, member::id, Optional.empty());
            link.joined(service, member.membership());
            this.locks = new LinkedLocks(new SimulationHolder(scheduler, context), link, member.id());
            member.joined().onSuccess(joined -> context.run(this::begin));
        }

        private void begin() {
            for (int i = 0; i < KEPT_LEASES; i++) {
                locks.acquire("kept/" + member.name() + i, OPTIONS)
                        .onFailure(failure -> lostLeases++)
                        .onSuccess(lease -> lease.lost().onSuccess(loss -> lostLeases++));
            }
            takeAFreeLock();
        }

        private void takeAFreeLock() {
            long beganNanos = scheduler.nowNanos();
            locks.acquire("free/" + member.name() + beganNanos, OPTIONS)
                    .andThen(ended -> acquires.add(Duration.ofNanos(scheduler.nowNanos() - beganNanos)))
                    .compose(lease -> lease.release())
                    .onComplete(ended ->
                            member.context().runAfter(scheduler.between(Duration.ZERO, pace), this::takeAFreeLock));
        }

        private boolean leads() {
            return leader.filter(member.id()::equals).isPresent();
        }

        /** Without any acquire that has ended, the median is the whole wait. */
        private Duration median() {
            return acquires.stream()
                    .sorted()
                    .skip(acquires.size() / 2)
                    .findFirst()
                    .orElse(Duration.ofMinutes(1));
        }
    }
}
