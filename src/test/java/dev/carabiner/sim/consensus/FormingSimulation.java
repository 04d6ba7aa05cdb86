package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.host.SimHost.Settings;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimNetwork.Weather;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Members start in ways for which the manual promises a single group, with round trips of up to
 * 240 ms and late hellos. So the checks are stricter than those of the
 * {@link GroupSimulation}:
 *
 * <ul>
 *   <li><b>SecondGroup</b>: only one group ever comes to serve.
 *   <li><b>FalseProof</b>: no member advises {@code --begin-anew} while all voters run.
 *   <li><b>StoredGroup</b>: a member whose start is refused leaves no group in its directory.
 *   <li><b>Stuck</b>: without a cut, the group serves all members, or they name its last voter.
 * </ul>
 */
final class FormingSimulation {
    private static final VoterPlan ONE = new VoterPlan(1);
    private static final VoterPlan THREE = new VoterPlan(3);
    private static final Duration LONGEST_DELAY = Duration.ofMillis(120);
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(20);

    /** Longer than the search. */
    private static final Duration CUT = Duration.ofSeconds(5);

    /** Longer than any time-out after which a member gives up its group. */
    private static final Duration LONG_CUT = Duration.ofSeconds(15);

    /** How long Hazelcast may take to refuse a member. */
    private static final Duration REFUSED_START = Duration.ofSeconds(15);

    /** The seeds take these in turns. */
    private static final List<Consumer<FormingSimulation>> SCENARIOS = List.of(
            FormingSimulation::joinARunningMember,
            FormingSimulation::joinThroughANonVoter,
            FormingSimulation::loseTheFirstConnection,
            FormingSimulation::startNonVotersBehindACut,
            FormingSimulation::cutTheOnlyVoterOff,
            FormingSimulation::startWithAShortList,
            FormingSimulation::startWithAllListed,
            FormingSimulation::startWithHalfListed,
            FormingSimulation::startWithDifferentLists,
            FormingSimulation::rejectTheSpares,
            FormingSimulation::rejectAVoter,
            FormingSimulation::startWithOtherSettings,
            FormingSimulation::restartBesideTheLastVoter,
            FormingSimulation::returnToTheLastVoter,
            FormingSimulation::stallTheLastVoter,
            FormingSimulation::guessABusyMember);

    private final Consumer<FormingSimulation> scenario;
    /** Alternates between the two forms of a scenario that has two. */
    private final boolean variant;

    private final SimScheduler scheduler;
    private final FormingHosts hosts;
    private final List<String> violations = new ArrayList<>();

    FormingSimulation(long seed) {
        this.scenario = SCENARIOS.get((int) (seed % SCENARIOS.size()));
        this.variant = seed / SCENARIOS.size() % 2 == 1;
        this.scheduler = new SimScheduler(seed * 0x9E3779B97F4A7C15L);
        this.hosts = new FormingHosts(scheduler);
    }

    void readAlong(Consumer<String> reader) {
        scheduler.readAlong(reader);
    }

    Outcome run() {
        Duration oneWay = scheduler.between(Duration.ofMillis(1), LONGEST_DELAY);
        scheduler.note("a message takes up to " + oneWay);
        hosts.network.weather(new Weather(0, 0, oneWay.dividedBy(2), oneWay));
        hosts.network.mesh().lateHellos(0.5);
        hosts.addresses.cutsReject(scheduler.chance(0.5));
        scenario.accept(this);
        checkGroups();
        return new Outcome(violations, Map.of());
    }

    private void checkGroups() {
        if (hosts.groups().size() > 1) {
            violations.add("SecondGroup: " + hosts.groups());
        }
    }

    /** In the variant, both dial each other. */
    private void joinARunningMember() {
        Settings settings = variant ? forming(0, 1) : forming(0);
        formAlone(settings);
        hosts.startTogether(settings, 1, 2);
        awaitService();
    }

    private void joinThroughANonVoter() {
        formAlone(forming(0));
        hosts.start(1, listing(THREE, 0));
        awaitService();
        hosts.start(2, nonVoter(THREE, 0));
        awaitService();
        hosts.startTogether(variant ? listing(THREE, 2) : forming(2), 3, 4, 5);
        awaitService();
    }

    private void loseTheFirstConnection() {
        useASlowNetwork();
        formAlone(forming(0));
        SimHost second = hosts.start(1, forming(0));
        scheduler.runUntil("a connection", SERVICE_TIMEOUT, () -> second.mesh().isConnected(hosts.id(0)));
        hosts.network.mesh().reset(hosts.id(1), hosts.id(0));
        awaitService();
    }

    /** The running member misses the first handshake, but responds before the search is over. */
    private void guessABusyMember() {
        useASlowNetwork();
        formAlone(forming().onLoopback());
        hosts.stall(0, Duration.ofMillis(2_500));
        hosts.start(1, forming().onLoopback());
        awaitService();
    }

    /** In the variant, the only voter starts last, and the others have {@code --form}. */
    private void startNonVotersBehindACut() {
        hosts.cutOff(1, 2);
        if (variant) {
            hosts.startTogether(nonVoter(ONE, 0).with("cluster.form", true), 1, 2, 3);
            scheduler.runFor(CUT);
            hosts.start(0, onlyVoter());
        } else {
            formAlone(onlyVoter());
            hosts.startTogether(nonVoter(ONE, 0), 1, 2, 3);
        }
        healLater();
    }

    private void cutTheOnlyVoterOff() {
        hosts.addresses.cutsReject(variant);
        formAlone(onlyVoter());
        hosts.startTogether(nonVoter(ONE, 0), 1, 2);
        awaitService();
        hosts.cutOff(0);
        scheduler.runFor(LONG_CUT);
        healLater();
    }

    private void startWithAShortList() {
        hosts.cutOff(3, 4, 5);
        hosts.start(0, forming(0, 3));
        hosts.startTogether(listing(THREE, 0, 3), 1, 2, 3, 4, 5);
        healLater();
    }

    private void startWithAllListed() {
        hosts.cutOff(3, 4, 5);
        hosts.startTogether(listing(THREE, 0, 1, 2, 3, 4, 5), 0, 1, 2, 3, 4, 5);
        healLater();
    }

    private void startWithHalfListed() {
        hosts.cutOff(3, 4, 5);
        hosts.startTogether(listing(THREE, 0, 1, 3), 0, 1, 2, 3, 4, 5);
        healLater();
    }

    /** New hosts are to replace the old ones. One of them still lists both. */
    private void startWithDifferentLists() {
        hosts.cutOff(3, 4, 5);
        hosts.startTogether(listing(THREE, 0, 1, 2), 0, 1, 2);
        hosts.startTogether(listing(THREE, 3, 4, 5), 3, 4);
        hosts.start(5, listing(THREE, 0, 1, 2, 3, 4, 5));
        healLater();
    }

    /** Any three members may form a group here: on loopback, or with names that lead to several hosts. */
    private void rejectTheSpares() {
        List<String> pairs = List.of("pair0", "pair1", "pair2");
        for (int host = 0; host < pairs.size(); host++) {
            hosts.addresses.alias(pairs.get(host), List.of(SimHost.name(host), SimHost.name(host + 3)));
        }
        Settings settings = variant ? Settings.of(List.of("n0", "n3"), THREE).onLoopback() : Settings.of(pairs, THREE);
        hosts.startTogether(settings, 0, 1, 2);
        awaitService();
        hosts.startTogether(settings, 3, 4, 5);
        awaitService();
        hosts.addresses.cutsReject(true);
        hosts.cutOff(3, 4, 5);
        healLater();
    }

    private void rejectAVoter() {
        hosts.startTogether(listing(THREE, 0, 1, 2), 0, 1, 2);
        awaitService();
        hosts.addresses.cutsReject(true);
        hosts.cutOff(0);
        healLater();
    }

    private void startWithOtherSettings() {
        Settings settings = forming(0);
        formAlone(settings);
        startRefused(variant ? settings.with("cluster.name", "other") : settings.with("locks.shards", 16));
    }

    private void restartBesideTheLastVoter() {
        hosts.startTogether(loseTwoVoters(), 1, 2, 3);
        scheduler.runFor(CUT);
        SimHost unlisted = hosts.start(4, listing(THREE, 3));
        scheduler.runFor(CUT);
        if (unlisted.consensus().status().survivors().isEmpty()) {
            violations.add("Stuck: a member that lists no voter names none to begin anew with");
        }
    }

    /**
     * The voter stalls between its hellos and its first announcement. Only the proposer reaches it,
     * or, in the variant, only the others do.
     */
    private void stallTheLastVoter() {
        Settings settings = loseTwoVoters();
        useAQuickNetwork();
        hosts.addresses.cutsReject(true);
        List<String> voters = IntStream.rangeClosed(1, 3)
                .mapToObj(host -> hosts.start(host, settings).voter())
                .toList();
        int proposer = 1 + voters.indexOf(Collections.min(voters));
        for (int host = 1; host <= 3; host++) {
            if ((host == proposer) == variant) {
                hosts.network.cutOneWay(hosts.id(host), hosts.id(0));
            }
        }
        scheduler.runFor(Duration.ofMillis(10));
        hosts.stall(0, Duration.ofSeconds(1));
        scheduler.runFor(CUT);
    }

    /** The restarted members are cut off. They meet the last voter again, and then each other. */
    private void returnToTheLastVoter() {
        hosts.startTogether(loseTwoVoters(), 1, 2, 3);
        scheduler.runFor(CUT);
        hosts.addresses.cutsReject(true);
        hosts.separate(0, 1, 2, 3);
        scheduler.runFor(CUT.multipliedBy(2));
        useAQuickNetwork();
        hosts.separate(1, 2, 3);
        scheduler.runFor(CUT);
        hosts.network.heal();
        scheduler.runFor(CUT);
    }

    /** Two directories are lost. Three of the four hosts are enough for an empty group, but have to wait for an operator then. */
    private Settings loseTwoVoters() {
        Settings settings = Settings.of(4, THREE);
        hosts.startTogether(settings, 0, 1, 2);
        awaitService();
        hosts.kill(1);
        hosts.kill(2);
        scheduler.runFor(scheduler.between(Duration.ZERO, CUT));
        return settings;
    }

    private void useAQuickNetwork() {
        hosts.network.weather(Weather.FAIR);
        hosts.network.mesh().lateHellos(0);
    }

    private void useASlowNetwork() {
        hosts.network.weather(new Weather(0, 0, LONGEST_DELAY, LONGEST_DELAY));
    }

    private Settings listing(VoterPlan plan, int... listed) {
        return Settings.of(IntStream.of(listed).mapToObj(SimHost::name).toList(), plan);
    }

    /** Returns the settings of {@code --form}. Such a member needs no other one for a second group. */
    private Settings forming(int... listed) {
        return listing(THREE, listed).with("cluster.form", true);
    }

    private Settings onlyVoter() {
        return listing(ONE, 0);
    }

    private Settings nonVoter(VoterPlan plan, int... listed) {
        return listing(plan, listed).with("cluster.vote", false);
    }

    private void formAlone(Settings settings) {
        hosts.start(0, settings);
        scheduler.runUntil("a group", SERVICE_TIMEOUT, () -> !hosts.groups().isEmpty());
        scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
    }

    private void startRefused(Settings settings) {
        SimHost refused = hosts.start(2, settings);
        scheduler.runFor(REFUSED_START);
        refused.consensus().generation().ifPresent(stored -> violations.add("StoredGroup: " + stored));
    }

    private void healLater() {
        scheduler.runFor(CUT);
        hosts.members().stream()
                .flatMap(member -> member.consensus().status().survivors().stream())
                .forEach(survivor -> violations.add("FalseProof: " + survivor + " is to begin anew"));
        hosts.network.heal();
        awaitService();
    }

    private void awaitService() {
        long endNanos = scheduler.nowNanos() + SERVICE_TIMEOUT.toNanos();
        while (!hosts.members().stream()
                .allMatch(member ->
                        member.isReady() && member.consensus().leader().isPresent())) {
            if (scheduler.nowNanos() >= endNanos) {
                violations.add("Stuck: "
                        + hosts.members().stream().map(SimHost::consensus).toList());
                return;
            }
            scheduler.runFor(Duration.ofMillis(100));
        }
    }
}
