package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimNetwork.Weather;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupHosts.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Groups form, replace voters, meet and end, while any members stand still, are cut off, fail to
 * apply an entry, leave, and start anew. Unlike {@link ConsensusSimulation}, this one spares no
 * majority: any restart may lose its directory, except that of the only voter.
 *
 * <p>{@link GroupHistory} checks what must never happen. This class checks <b>Stuck</b>: once the
 * faults have stopped, the cluster serves, or all members name the same voter for
 * {@code --begin-anew}. That command then works through any member, and the cluster serves.
 */
final class GroupSimulation {
    private static final VoterPlan ONE = new VoterPlan(1);
    private static final VoterPlan THREE = new VoterPlan(3);
    private static final VoterPlan FIVE = new VoterPlan(5);

    /** The seeds take these in turns. */
    static final List<Setup> SETUPS = List.of(
            new Setup(2, 1, ONE),
            new Setup(3, 1, ONE),
            new Setup(3, 2, THREE),
            new Setup(3, 3, THREE),
            new Setup(4, 4, THREE),
            new Setup(5, 3, THREE),
            new Setup(5, 5, THREE),
            new Setup(5, 3, FIVE),
            new Setup(5, 5, FIVE));

    /** Longer than the longest time-out of the consensus, and a forming after it. */
    private static final Duration HEALING_TIMEOUT = Duration.ofSeconds(20);

    /** Enough for another group to begin. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(20);
    /** Enough for members to forget each other, which takes longest. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(100);

    private static final int LAG = 1_500;
    /** One round trip for each entry of the lag takes longer than the healing may. */
    private static final Weather FAR = new Weather(0, 0, Duration.ofMillis(10), Duration.ofMillis(20));

    private final Setup setup;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final Random random;
    private final GroupHosts hosts;
    private final GroupHistory history;
    /** Whether listed members return at other addresses, as the pods of a StatefulSet do. */
    private final boolean moves;
    /** Whether the run ends with a follower that is far behind, on a slow network. */
    private final boolean lags;

    private final Duration longPause;
    /** The chance that a restart loses the directory. Groups meet only if a majority does. */
    private final double losses;

    /**
     * The size of a cluster.
     *
     * @param hosts how many there are, each with one member
     * @param listed how many of them {@code cluster.join} names
     */
    record Setup(int hosts, int listed, VoterPlan plan) {
        int founders() {
            return listed >= plan.seats() ? listed : 0;
        }

        /** Returns how many of the first hosts may vote. A second one beside the only voter would not start. */
        int voting() {
            return hasOneVoter() ? 1 : hosts;
        }

        boolean hasOneVoter() {
            return plan.seats() == 1;
        }

        /** A list that is too short lets members form a group only on loopback. */
        SimHost.Settings settings() {
            SimHost.Settings settings = SimHost.Settings.of(listed, plan);
            return founders() == 0 ? settings.onLoopback() : settings;
        }

        /** Whether two groups must never be able to serve at the same time. */
        boolean promisesOneQuorum() {
            return voting() == founders() || voting() == plan.seats();
        }
    }

    /**
     * How a run went.
     *
     * @param violations each with the name of its check in front
     * @param reached how often the run has met each rare event
     */
    record Outcome(List<String> violations, Map<String, Integer> reached) {}

    GroupSimulation(long seed) {
        this(seed, SETUPS.get((int) (seed % SETUPS.size())));
    }

    GroupSimulation(long seed, Setup setup) {
        this.setup = setup;
        this.scheduler = new SimScheduler(seed * 0x9E3779B97F4A7C15L);
        this.random = scheduler.random();
        this.network = new SimNetwork(scheduler);
        this.moves = random.nextInt(3) == 0;
        this.lags = random.nextInt(12) == 0;
        this.longPause = random.nextInt(12) == 0 ? LONGEST_PAUSE : LONG_PAUSE;
        this.losses = setup.hasOneVoter() ? 0 : random.nextBoolean() ? 0.5 : 1;
        this.hosts = new GroupHosts(setup, scheduler, network, new LogLimits(lags ? 2 * LAG : 100, 1 << 20, 500));
        this.history = hosts.history();
    }

    void readAlong(Consumer<String> reader) {
        scheduler.readAlong(reader);
    }

    Outcome run() {
        scheduler.note(setup + (moves ? ", new addresses" : "") + (lags ? ", a slow network" : ""));
        network.weather(lags ? FAR : Weather.FAIR);
        IntStream.range(0, setup.hosts()).forEach(host -> startWithin(host, Duration.ofSeconds(1)));
        // Few faults with time between them lead to other states than many do.
        Duration gap = Duration.ofSeconds(random.nextBoolean() ? 2 : 6);
        for (int faults = 1 + random.nextInt(lags ? 2 : 10); faults > 0; faults--) {
            scheduler.runFor(scheduler.between(Duration.ZERO, gap));
            strike();
        }
        scheduler.runFor(scheduler.between(Duration.ZERO, random.nextBoolean() ? gap : longPause));
        if (lags) {
            leader().ifPresent(this::leaveAFollowerBehind);
        }
        calmDown();
        return new Outcome(history.violations(), history.reached());
    }

    /** Cuts off all members but a bare majority of the voters, and restarts them with empty directories. */
    Outcome restartBesideAMajority() {
        IntStream.range(0, setup.hosts()).forEach(host -> startWithin(host, Duration.ofSeconds(1)));
        scheduler.runUntil("one group of all members", HEALING_TIMEOUT, () -> serves(0));
        List<Member> majority = voters().subList(0, setup.plan().majority());
        hosts.partition(majority);
        hosts.living().stream().filter(member -> !majority.contains(member)).forEach(member -> restart(member, 1));
        scheduler.runFor(HEALING_TIMEOUT);
        return new Outcome(history.violations(), history.reached());
    }

    private void strike() {
        List<Member> all = hosts.living();
        List<Member> some = all.stream().filter(member -> random.nextBoolean()).toList();
        Optional<Member> one = any(all);
        switch (random.nextInt(18)) {
            case 0 -> some.forEach(this::restart);
            case 1 -> one.ifPresent(this::restart);
            case 2 -> all.stream().filter(Member::isCutOff).forEach(this::restart);
            case 3, 4 -> hosts.partition(some);
            case 5 -> some.forEach(member -> pause(member, Duration.ofSeconds(3)));
            case 6 -> one.ifPresent(member -> pause(member, longPause));
            case 7 -> leader().ifPresent(this::replaceTheGroupOf);
            case 8 -> one.ifPresent(member -> member.failing = true);
            case 9 -> leader().ifPresent(this::loseAWriteOf);
            case 10 -> one.ifPresent(random.nextBoolean() ? this::leave : this::drain);
            case 11 ->
                one.ifPresent(from -> any(all).filter(to -> to != from)
                        .ifPresent(to -> network.cutOneWay(from.process(), to.process())));
            case 12 ->
                one.ifPresent(member -> member.timeout =
                        scheduler.between(Seat.ELECTION_TIMEOUT, Seat.ELECTION_TIMEOUT.multipliedBy(3)));
            case 13 -> one.ifPresent(this::beginAnewIfSound);
            case 14 -> leader().ifPresent(this::loseAVoterBesideAVacancy);
            default -> hosts.partition(List.of());
        }
    }

    private Optional<Member> any(List<Member> members) {
        return members.isEmpty() ? Optional.empty() : Optional.of(members.get(random.nextInt(members.size())));
    }

    private List<Member> voters() {
        return hosts.living().stream()
                .filter(member -> member.consensus().hasSeat())
                .toList();
    }

    private Optional<Member> leader() {
        return any(voters().stream()
                .filter(member -> member.consensus().isLeader() && !member.context.isPaused())
                .toList());
    }

    private List<Member> followersOf(Member leader) {
        return voters().stream()
                .filter(member -> member != leader && member.group().equals(leader.group()))
                .toList();
    }

    private void restart(Member member) {
        restart(member, losses);
    }

    private void restart(Member member, double chanceOfLoss) {
        if (!member.context.isKilled()) {
            hosts.kill(member, moves && member.host < setup.listed());
            if (scheduler.chance(chanceOfLoss)) {
                hosts.loseDirectory(member);
            }
            startWithin(member.host, Duration.ofSeconds(random.nextInt(4) == 0 ? 8 : 1));
        }
    }

    private void startWithin(int host, Duration most) {
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, most), () -> hosts.start(host));
    }

    private void pause(Member member, Duration most) {
        if (!member.context.isPaused()) {
            hosts.pause(member);
            scheduler.world().runAfter(scheduler.between(Duration.ZERO, most), () -> hosts.resume(member));
        }
    }

    private void leave(Member member) {
        scheduler.note(member.id + " shuts down");
        member.leaving = true;
        member.context.run(() ->
                member.consensus().leave().onSuccess(left -> scheduler.world().run(() -> restart(member))));
        scheduler.world().runAfter(Duration.ofSeconds(8), () -> restart(member));
    }

    private void drain(Member member) {
        member.context.run(member.consensus()::giveUpSeat);
        leave(member);
    }

    /** If two voters are left, the one that keeps its directory has every commit. */
    private void loseAVoterBesideAVacancy(Member leader) {
        any(followersOf(leader)).ifPresent(drained -> {
            drain(drained);
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
            any(voters()).ifPresent(this::restart);
        });
    }

    /** Lets a leader sleep while its followers restart, or all others do, so that another group may begin. */
    private void replaceTheGroupOf(Member leader) {
        pause(leader, longPause);
        List<Member> struck = random.nextBoolean() ? followersOf(leader) : hosts.living();
        struck.stream().filter(member -> member != leader).forEach(this::restart);
        scheduler.runFor(Duration.ofSeconds(5));
        any(hosts.living()).ifPresent(this::beginAnewIfSound);
    }

    /** One follower misses some writes. Another one has them and fails, and the leader dies. */
    private void loseAWriteOf(Member leader) {
        List<Member> followers = followersOf(leader);
        any(followers).ifPresent(behind -> {
            network.cutOneWay(leader.process(), behind.process());
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
            followers.forEach(member -> member.failing = member != behind);
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
            restart(leader);
        });
    }

    /** One follower misses many entries, and the leader dies. */
    private void leaveAFollowerBehind(Member leader) {
        any(followersOf(leader)).ifPresent(behind -> {
            history.reach("followers far behind");
            network.cutOneWay(leader.process(), behind.process());
            for (int turn = 0; turn < 10; turn++) {
                leader.context.run(() -> IntStream.range(0, LAG / 10).forEach(read -> {
                    var _ = leader.consensus().call(new Operation.Read("other"));
                }));
                scheduler.runFor(FAR.most().multipliedBy(3));
            }
            restart(leader);
        });
    }

    /**
     * An operator follows the advice of a member while faults go on. As the manual asks, the operator
     * has made sure that the cluster has not gone on elsewhere.
     */
    private void beginAnewIfSound(Member through) {
        survivorAt(through).map(hosts::life).ifPresent(survivor -> {
            boolean sound = !through.context.isPaused()
                    && survivor.consensus().generation().filter(history::isLast).isPresent()
                    && voters().stream().allMatch(voter -> voter.group().equals(survivor.group()));
            if (sound) {
                var _ = beginAnew(through, survivor.id);
            }
        });
    }

    private static Optional<String> survivorAt(Member member) {
        return member.consensus().status().survivors().stream().findFirst();
    }

    /** Returns why the member refuses; empty if it does not. */
    private Optional<String> beginAnew(Member through, String survivor) {
        scheduler.note("--begin-anew " + survivor + " through " + through.id);
        List<Optional<String>> refusal = new ArrayList<>();
        if (survivorAt(through).isPresent()) {
            history.operatorChooses(survivor);
        }
        through.context.enter(() -> refusal.add(through.consensus().beginAnew(survivor)));
        return refusal.get(0);
    }

    private void calmDown() {
        scheduler.note("calm");
        hosts.partition(List.of());
        hosts.living().forEach(hosts::resume);
        hosts.living().forEach(member -> member.failing = false);
        if (!await("all members run", this::allRun)) {
            return;
        }
        long calmNanos = scheduler.nowNanos();
        if (!await(
                "service, or one voter to begin anew with",
                () -> serves(calmNanos) || survivor().isPresent())) {
            return;
        }
        survivor().ifPresent(survivor -> {
            if (history.hasQuorum()) {
                history.violate("Stuck", "all members ask for an operator, though a quorum runs");
            }
            Member through = any(hosts.living()).orElseThrow();
            beginAnew(through, survivor)
                    .ifPresent(refusal -> history.violate("Stuck", "--begin-anew is refused: " + refusal));
            long anewNanos = scheduler.nowNanos();
            // The request may be lost with a connection, so the member repeats it.
            for (int again = 0; again < 20 && through.consensus().leader().isEmpty(); again++) {
                scheduler.runFor(Duration.ofMillis(100));
                var _ = beginAnew(through, survivor);
            }
            boolean _ = await("service after --begin-anew", () -> serves(anewNanos));
        });
    }

    private boolean await(String what, BooleanSupplier condition) {
        long endNanos = scheduler.nowNanos() + HEALING_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (scheduler.nowNanos() >= endNanos) {
                history.violate("Stuck", "not within " + HEALING_TIMEOUT + ": " + what + "; " + hosts.living());
                return false;
            }
            scheduler.runFor(Duration.ofMillis(100));
        }
        return true;
    }

    private boolean allRun() {
        return hosts.living().stream().filter(member -> !member.leaving).count() == setup.hosts();
    }

    /** Whether all members are in one group, and each has written since then. */
    private boolean serves(long sinceNanos) {
        List<Member> all = hosts.living();
        return allRun()
                && all.stream().map(Member::group).distinct().count() == 1
                && all.stream().allMatch(member -> member.wroteNanos >= sinceNanos);
    }

    /** Returns the voter that all members name for {@code --begin-anew}. */
    private Optional<String> survivor() {
        List<Optional<String>> named = hosts.living().stream()
                .map(GroupSimulation::survivorAt)
                .distinct()
                .toList();
        return named.size() == 1 ? named.get(0) : Optional.empty();
    }
}
