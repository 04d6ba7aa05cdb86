package dev.carabiner.sim.service;

import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.sim.SimDirectories;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates three members, of which one or all get a slow disk for a while. On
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
    private final TimedCluster cluster;
    private final SimDirectories directories;
    private final Map<String, String> violations = new LinkedHashMap<>();

    SlowDiskSimulation(long seed) {
        this.victim = Victim.values()[Math.floorMod(seed, Victim.values().length)];
        this.sync =
                Duration.ofMillis(SYNC_MILLIS.get(Math.floorMod(seed / Victim.values().length, SYNC_MILLIS.size())));
        this.cluster = new TimedCluster(seed, SHARDS);
        this.members = cluster.members;
        this.scheduler = members.scheduler();
        this.pace = Duration.ofMillis(scheduler.chance(0.5) ? 300 : 3_000);
        this.directories = cluster.directories;
        directories.keepCounting();
        // With a short log, a slow member also meets seals, for each of which it writes a new file.
        cluster.group.leaveTheLeadAlone(scheduler.chance(0.3) ? new LogLimits(300, 64 << 10, 100) : LogLimits.DEFAULT);
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    /** @throws LockSimulation.Violation if an invariant was violated */
    Summary run() {
        TimedCluster.HOSTS.forEach(cluster::start);
        cluster.pass(Duration.ofSeconds(4));
        List<TimedHost> callers = cluster.running();
        for (TimedHost caller : callers) {
            caller.keep(KEPT_LEASES);
            caller.cycle(pace);
        }
        cluster.pass(scheduler.between(Duration.ofSeconds(4), Duration.ofSeconds(8)));
        TimedHost follower = cluster.followers().get(scheduler.random().nextInt(MEMBERS - 1));
        if (scheduler.chance(0.5)) {
            members.pause(follower.member);
            cluster.pass(Duration.ofMillis(400));
            members.resume(follower.member);
            cluster.pass(Duration.ofSeconds(1));
        }
        List<String> slow = callers.stream()
                .filter(caller -> victim == Victim.ALL
                        || (victim == Victim.LEADER ? cluster.leads(caller) : caller.equals(follower)))
                .map(caller -> caller.member.name())
                .sorted()
                .toList();
        cluster.takeLeaderChanges();
        scheduler.note("each sync of " + slow + " takes " + sync);
        slow.forEach(name -> directories.disk(name).delaySyncs(sync));
        cluster.pass(ADAPTING_TIMEOUT);
        callers.forEach(caller -> caller.acquires.clear());
        cluster.pass(Duration.ofSeconds(victim == Victim.ALL ? 60 : 20));
        Duration median = callers.stream()
                .map(TimedHost::medianAcquire)
                .max(Duration::compareTo)
                .orElseThrow();
        checkNamed(slow);
        int leaderChanges = cluster.takeLeaderChanges();
        check("LeaderChanges", leaderChanges, victim == Victim.FOLLOWER ? 0 : 1);
        Summary summary = new Summary(victim, sync, leaderChanges, cluster.lostLeases(), median);
        slow.forEach(name -> directories.disk(name).heal());
        cluster.pass(RECOVERY_TIMEOUT);
        checkNamed(List.of());
        // If all disks need 900 ms, a request waits for more syncs than its timeout allows.
        if (victim != Victim.ALL || sync.toMillis() < 900) {
            check("NoLoss", cluster.lostLeases(), 0);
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

    private void checkNamed(List<String> slow) {
        for (TimedHost caller : cluster.running()) {
            List<String> named = cluster.group.named(caller.member.id(), ConsensusStatus::slow);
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
}
