package dev.carabiner.sim.service;

import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimRegister.Fate;
import dev.carabiner.sim.SimRegister.Faults;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The settings of a run. Each seed has only some kinds of faults: with all of them all the time, no
 * lock could ever be granted, and so nothing could go wrong.
 *
 * @param drift the largest difference in rate between any two clocks, as a fraction
 * @param connections whether messages between members travel on connections, or each by itself
 * @param consensus whether the members keep the registers themselves, in data directories, as in production
 */
record SimulationProfile(
        Set<Fault> faults,
        double drift,
        Duration coldStartGrace,
        int members,
        int clients,
        boolean connections,
        boolean consensus) {
    /** Kinds of faults. */
    enum Fault {
        /**
         * Messages are late. Those that travel by themselves are also lost or duplicated, and
         * overtake each other.
         */
        BUS,
        /** Messages pass one way only. Connections stall, end after a while, and cannot be made. */
        ONE_WAY,
        /** Calls of registers fail, return wrong answers, and take effect late. */
        REGISTER,
        /** Registers do not answer at all for a while. */
        OUTAGE,
        /** Members die and start again under their name. */
        CRASH,
        /** Members are paused. */
        PAUSE,
        /** Members are cut off from the others, as a group. */
        PARTITION,
        /** Members disagree about which members are alive. */
        MISJUDGE,
        /** Wall clocks jump. */
        WALL_CLOCK,
        /**
         * Clients repeat requests, use other members, give up, cancel, and release late,
         * twice or never.
         */
        FICKLE_CLIENTS,
        /** Clients crash, are paused, and lose their sockets. */
        CLIENTS,
        /** Sockets are slow. */
        SLOW_SOCKETS,
        /** Clients reuse a lease id with other arguments, whatever happened to it before. */
        IDS_AGAIN,
        /** Leases are set to end with their sockets, and clients move them to other sockets. */
        SOCKETS_CHANGE,
        /** Operators break leases, several at once. */
        BREAK,
        /**
         * Owners die just after they have granted a lock to a wait, before its coordinator has
         * confirmed the grant.
         */
        DEATH_AT_GRANT,
        /** Members leave in order and return. */
        DRAIN,
        /** All members stop, and start again on the same registers. */
        RESTART,
        /** All members stop, or all but one, and start again with empty registers. */
        LOSS,
        /** After such a loss all wall clocks are an hour behind. This fault has runs of its own. */
        CLOCK_BACK,
        /** Connections between members end, or are replaced, and lose what is on the way. */
        CLOSING,
        /** Connections end, and one of the two members notices much later. */
        HALF_OPEN,
        /**
         * Just as a wait is granted, its client gives up, asks again or moves to another member,
         * its coordinator is paused, and its owner dies or leaves.
         */
        CROSSED_GRANTS,
        /** Many clients wait for few locks, while shards change owners. */
        CROWD,
        /** Clients close a socket and speak for its lease over the next one at once. */
        RECONNECTS,
        /** Members remember only a few ended leases, so clients can soon use a lease id again. */
        SHORT_MEMORY,
        /** Voters fail to apply an entry, and give up their seats. */
        FAILED_APPLY,
        /** Leaders are paused for longer than every time-out. */
        SLEEP,
        /** Members bring the token floors of other groups, the first one before any shard exists. */
        FLOOR,
        /** Only the first member votes. This comes with {@link #POWER}. */
        ONE_VOTER,
        /** All voters but the leader return without their directories, also at new addresses. An operator begins anew. */
        LOST_MAJORITY,
        /** The voter that survives a lost majority is a follower that has missed the last commits. */
        LOST_COMMITS,
        /** Any number of members are killed or lose power at once, and return. */
        POWER,
        /** Disks are slow or full, or fail a sync, for a while. */
        SICK_DISK,
        /** One data directory is deleted, or a bit of it flips, while the other voters are sound. */
        LOST_DIRECTORY,
        /** Any number of members stop in order, and return. */
        SHUTDOWN
    }

    /** These need the real consensus. */
    private static final Set<Fault> OF_GROUPS = EnumSet.range(Fault.FAILED_APPLY, Fault.SHUTDOWN);

    /**
     * Each of these aims a run at one kind of coincidence that is rare otherwise. A run has at most
     * one of them.
     */
    private static final List<Fault> THEMES =
            List.of(Fault.CROSSED_GRANTS, Fault.CROWD, Fault.RECONNECTS, Fault.SHORT_MEMORY);

    private static final Set<Fault> CLIENTS_ONLY = EnumSet.of(
            Fault.FICKLE_CLIENTS,
            Fault.CLIENTS,
            Fault.SLOW_SOCKETS,
            Fault.IDS_AGAIN,
            Fault.SOCKETS_CHANGE,
            Fault.BREAK,
            Fault.WALL_CLOCK);

    private static final Optional<Fault> ONLY =
            Optional.ofNullable(System.getProperty("carabiner.fault")).map(Fault::valueOf);

    private static final boolean CONSENSUS_ONLY = Boolean.getBoolean("carabiner.consensus");

    /** Longer than every lease. */
    private static final Duration LONG_GRACE = Duration.ofSeconds(11);

    /** The default of production. */
    private static final Duration GRACE_OF_ONE_VOTER = Duration.ZERO;

    static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);
    private static final Duration PROMPT_ANSWER_LIMIT = Duration.ofMillis(900);

    private static final Set<Fault> OF_CONNECTIONS = EnumSet.of(Fault.CLOSING, Fault.HALF_OPEN);

    static final SimulationProfile CALM =
            new SimulationProfile(EnumSet.noneOf(Fault.class), 0.01, Duration.ofSeconds(1), 3, 6, true, false);

    static SimulationProfile of(long seed) {
        return of(new Random(seed * 0x9E3779B97F4A7C15L));
    }

    /**
     * Whether the run has the fault that {@code -Dcarabiner.fault=NAME} selects, if any, and runs
     * on the real consensus, if {@code -Dcarabiner.consensus=true} asks for that.
     */
    boolean isWanted() {
        return ONLY.map(this::has).orElse(true) && (consensus || !CONSENSUS_ONLY);
    }

    private static SimulationProfile of(Random random) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Fault fault : Fault.values()) {
            if (THEMES.contains(fault) || OF_GROUPS.contains(fault)) {
                continue;
            }
            boolean rare = fault == Fault.RESTART || fault == Fault.LOSS;
            if (!OF_CONNECTIONS.contains(fault) && random.nextInt(rare ? 8 : 3) == 0 && fault != Fault.CLOCK_BACK) {
                faults.add(fault);
            }
        }
        if (random.nextInt(8) == 0) {
            // Members and messages work without faults, because effects of clients on each other
            // show best then.
            faults.retainAll(CLIENTS_ONLY);
        }
        if (faults.contains(Fault.LOSS)) {
            // After a loss, new tokens start from the wall clock, which must be right for that.
            faults.remove(Fault.WALL_CLOCK);
        }
        double drift = random.nextInt(8) == 0 ? 0.2 : 0.01;
        Duration grace = random.nextInt(3) == 0 ? Duration.ofSeconds(2) : LONG_GRACE;
        int members = 3 + random.nextInt(3);
        int clients = 3 + random.nextInt(6);
        boolean connections = random.nextInt(3) != 0;
        for (Fault fault : OF_CONNECTIONS) {
            if (random.nextInt(3) == 0 && connections) {
                faults.add(fault);
            }
        }
        SimulationProfile any = new SimulationProfile(faults, drift, grace, members, clients, connections, false);
        SimulationProfile aimed =
                random.nextInt(2) == 0 ? any.aimed(THEMES.get(random.nextInt(THEMES.size())), random) : any;
        boolean consensus = random.nextInt(3) > 0;
        SimulationProfile kept = (random.nextInt(24) == 0 ? any.withShutdownsOnly() : aimed).keptByMembers(consensus);
        return kept.consensus && !kept.shutdownsOnly() ? kept.withFaultsOfGroups(random) : kept;
    }

    private SimulationProfile withFaultsOfGroups(Random random) {
        Set<Fault> all = EnumSet.copyOf(faults);
        int kind = random.nextInt(8);
        if (kind == 1 || kind == 2) {
            // With a cut or a second failure, two groups could serve, or an empty one could form.
            all.removeIf(fault -> !CLIENTS_ONLY.contains(fault) && fault != Fault.CRASH && fault != Fault.CLOSING);
        }
        for (Fault fault : List.of(Fault.FAILED_APPLY, Fault.FLOOR)) {
            if (random.nextInt(3) == 0) {
                all.add(fault);
            }
        }
        Duration grace = coldStartGrace;
        switch (kind) {
            case 0 -> {
                all.addAll(EnumSet.of(Fault.ONE_VOTER, Fault.POWER, Fault.SLEEP, Fault.PAUSE));
                grace = GRACE_OF_ONE_VOTER;
            }
            case 1 -> all.addAll(EnumSet.of(Fault.LOST_MAJORITY, Fault.CRASH));
            case 2 -> {
                all.addAll(EnumSet.of(Fault.LOST_MAJORITY, Fault.LOST_COMMITS, Fault.CRASH));
                // Lost tokens are covered only by the wall clock, and lost leases only by the grace.
                all.removeAll(EnumSet.of(Fault.WALL_CLOCK, Fault.FLOOR));
                grace = LONG_GRACE;
            }
            case 3 -> all.addAll(EnumSet.of(Fault.SLEEP, Fault.PAUSE));
            default -> {}
        }
        if (all.contains(Fault.CRASH) && random.nextBoolean()) {
            all.add(Fault.LOST_DIRECTORY);
        }
        return new SimulationProfile(all, drift, grace, members, clients, true, true);
    }

    /** Draws a run in which members lose their power. These runs have seeds of their own. */
    static SimulationProfile withDirectories(long seed) {
        Random random = new Random(~seed * 0x9E3779B97F4A7C15L);
        SimulationProfile any = of(random);
        Set<Fault> all = EnumSet.copyOf(any.faults);
        all.removeAll(OF_GROUPS);
        all.removeAll(EnumSet.of(Fault.REGISTER, Fault.OUTAGE, Fault.RESTART, Fault.LOSS, Fault.DRAIN));
        if (random.nextBoolean()) {
            // A loss shows best if the service works in between.
            all.retainAll(CLIENTS_ONLY);
        }
        all.add(Fault.POWER);
        for (Fault fault : List.of(Fault.SICK_DISK, Fault.LOST_DIRECTORY, Fault.SHUTDOWN)) {
            if (random.nextInt(5) < 2) {
                all.add(fault);
            }
        }
        for (Fault fault : List.of(Fault.FAILED_APPLY, Fault.FLOOR, Fault.ONE_VOTER)) {
            if (random.nextInt(8) == 0) {
                all.add(fault);
            }
        }
        if (all.contains(Fault.ONE_VOTER)) {
            return new SimulationProfile(
                    all, any.drift, GRACE_OF_ONE_VOTER, 1 + random.nextInt(3), any.clients, true, true);
        }
        int members = random.nextBoolean() ? 3 : any.members;
        return new SimulationProfile(all, any.drift, Duration.ofSeconds(2), members, any.clients, true, true);
    }

    /** This profile with no fault of members but graceful shutdowns, which must cost no lease. */
    private SimulationProfile withShutdownsOnly() {
        Set<Fault> all = EnumSet.copyOf(CLIENTS_ONLY);
        all.retainAll(faults);
        all.add(Fault.DRAIN);
        return new SimulationProfile(all, drift, coldStartGrace, members, clients, connections, false);
    }

    /** The same, with registers that the members keep, if that is wished and possible. */
    private SimulationProfile keptByMembers(boolean wished) {
        // Such registers have no faults but those of the members, which cannot all stop.
        boolean possible = connections
                && Collections.disjoint(faults, EnumSet.of(Fault.REGISTER, Fault.OUTAGE, Fault.RESTART, Fault.LOSS));
        return new SimulationProfile(faults, drift, coldStartGrace, members, clients, connections, wished && possible);
    }

    /** This profile, with a theme and the faults that it needs. */
    private SimulationProfile aimed(Fault theme, Random random) {
        Set<Fault> all = EnumSet.copyOf(faults);
        all.add(theme);
        // They would end most waits and leases before anything can cross them.
        all.removeAll(EnumSet.of(Fault.RESTART, Fault.LOSS));
        switch (theme) {
            case CROSSED_GRANTS -> {
                if (random.nextBoolean()) {
                    // An orphaned lease shows best if nothing else delays its end.
                    all.retainAll(CLIENTS_ONLY);
                    all.add(theme);
                }
                all.add(Fault.IDS_AGAIN);
            }
            case CROWD -> {
                all.add(random.nextBoolean() ? Fault.MISJUDGE : Fault.DRAIN);
                all.add(random.nextBoolean() ? Fault.CRASH : Fault.DEATH_AT_GRANT);
            }
            case RECONNECTS -> all.addAll(EnumSet.of(Fault.SOCKETS_CHANGE, Fault.BUS));
            default -> all.addAll(EnumSet.of(Fault.IDS_AGAIN, Fault.FICKLE_CLIENTS));
        }
        return new SimulationProfile(
                all,
                drift,
                coldStartGrace,
                members,
                theme == Fault.CROWD ? 2 * clients + 4 : clients,
                connections,
                false);
    }

    /**
     * All registers are lost and the wall clocks go back, so the one clock that tokens depend
     * on is wrong.
     */
    static SimulationProfile lostWithClockBack(long seed) {
        Set<Fault> faults = EnumSet.of(Fault.LOSS, Fault.CLOCK_BACK);
        if (seed % 2 == 0) {
            faults.add(Fault.CRASH);
        }
        return new SimulationProfile(faults, 0.01, LONG_GRACE, 3, 6, seed % 3 != 0, false);
    }

    VoterPlan plan() {
        return new VoterPlan(has(Fault.ONE_VOTER) ? 1 : 3);
    }

    boolean hasNone(Fault... any) {
        return Arrays.stream(any).noneMatch(faults::contains);
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    /** Whether the only faults are those of clients, and of clocks that no decision depends on. */
    boolean clientsOnly() {
        return CLIENTS_ONLY.containsAll(faults);
    }

    /** Whether members suffer nothing worse than graceful shutdowns. */
    boolean shutdownsOnly() {
        return faults.stream().allMatch(fault -> fault == Fault.DRAIN || CLIENTS_ONLY.contains(fault));
    }

    /**
     * How long a call may take beyond its wait. If the only fault of members is that connections
     * end, then each end costs a moment, and not the second after which a member repeats a request
     * without any notice.
     *
     * @param elapsed since the cluster began to form
     */
    Duration answerLimit(Duration elapsed) {
        boolean onlyEnds = faults.stream().allMatch(fault -> fault == Fault.CLOSING || CLIENTS_ONLY.contains(fault));
        boolean settled = elapsed.compareTo(coldStartGrace.plusSeconds(3)) > 0;
        // The loss of a message of the consensus costs some heartbeats.
        return connections && onlyEnds && settled && !consensus ? PROMPT_ANSWER_LIMIT : ANSWER_LIMIT;
    }

    /**
     * Whether the registers always answer soon. Those that members keep miss each message
     * that is lost. And while one voter is dead, one that has just restarted withholds its vote.
     */
    boolean registersWork() {
        boolean delivers = hasNone(Fault.BUS, Fault.ONE_WAY, Fault.CLOSING, Fault.HALF_OPEN);
        boolean killsNone = hasNone(Fault.CRASH, Fault.DEATH_AT_GRANT, Fault.CROSSED_GRANTS);
        return hasNone(Fault.REGISTER, Fault.OUTAGE, Fault.FAILED_APPLY, Fault.POWER)
                && (!consensus || (delivers && killsNone));
    }

    boolean fickleClients() {
        return has(Fault.FICKLE_CLIENTS);
    }

    /** Draws the time that one message takes between a client and a member. */
    Duration socketDelay(SimScheduler scheduler) {
        return scheduler.chance(has(Fault.SLOW_SOCKETS) ? 0.05 : 0)
                ? scheduler.between(Duration.ZERO, Duration.ofSeconds(2))
                : scheduler.between(Duration.ofNanos(50_000), Duration.ofMillis(2));
    }

    /**
     * Whether holders may rely on time: clocks are accurate enough, and no lease is forgotten
     * before it has ended.
     */
    boolean promisesExclusion() {
        return drift <= 0.01 && (!has(Fault.LOSS) || coldStartGrace.compareTo(LONG_GRACE) >= 0);
    }

    Faults registerFaults(Random random) {
        double some = 0.01 + random.nextDouble() * 0.06;
        return new Faults(
                Map.of(
                        Fate.LOST_REQUEST, some,
                        Fate.FAILED_REQUEST, some,
                        Fate.LATE_REQUEST, some,
                        Fate.LOST_ANSWER, some,
                        Fate.FAILED_ANSWER, some,
                        Fate.FALSE_ANSWER, some,
                        Fate.LATE_ANSWER, some,
                        Fate.REPEATED, some),
                random.nextBoolean() ? Duration.ofSeconds(4) : Duration.ofSeconds(60));
    }
}
