package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.host.SimHost.Settings;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.HazelcastMember;
import dev.carabiner.sim.SimNetwork.Weather;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Members start in ways for which the manual promises a single group, with round trips of up to
 * 240 ms and late hellos. So the checks are stricter than those of the
 * {@link GroupSimulation}:
 *
 * <ul>
 *   <li><b>SecondGroup</b>: only one group ever comes to serve, and one more after its voters have died.
 *   <li><b>FalseProof</b>: no member advises {@code --begin-anew} while all voters run.
 *   <li><b>StoredGroup</b>: a member whose start is refused leaves no group in its directory.
 *   <li><b>WrongGroup</b>: of two groups, one that serves stays, or else one keeps its registers.
 *   <li><b>Stuck</b>: without a cut, the group serves all members, or they name its last voter.
 * </ul>
 */
final class FormingSimulation {
    private static final VoterPlan AUTO = new VoterPlan(3, false);
    private static final VoterPlan THREE = new VoterPlan(3, true);
    private static final Duration LONGEST_DELAY = Duration.ofMillis(120);
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(20);

    /** Longer than the search, and shorter than the silence after which a member may continue alone. */
    private static final Duration CUT = Duration.ofSeconds(5);

    /** How long Hazelcast may take to refuse a member. */
    private static final Duration REFUSED_START = Duration.ofSeconds(15);

    /** Longer than any silence that the consensus waits for, and shorter than Hazelcast's. */
    private static final Duration LONG_CUT = Duration.ofSeconds(25);

    /** The settings of an application whose Hazelcast finds the members. */
    private static final Settings POD = Settings.of(0, AUTO);

    /** The seeds take these in turns. */
    private static final List<Consumer<FormingSimulation>> SCENARIOS = List.of(
            FormingSimulation::joinARunningMember,
            FormingSimulation::joinThroughANonVoter,
            FormingSimulation::loseTheFirstConnection,
            FormingSimulation::startPodsBehindAFirewall,
            FormingSimulation::endTheSearchDuringAHandshake,
            FormingSimulation::startANonVoterBehindACut,
            FormingSimulation::cutTwoMembersApart,
            FormingSimulation::startWithAShortList,
            FormingSimulation::startWithAllListed,
            FormingSimulation::startWithHalfListed,
            FormingSimulation::startWithDifferentLists,
            FormingSimulation::rejectTheSpares,
            FormingSimulation::rejectAVoter,
            FormingSimulation::startWithOtherSettings,
            FormingSimulation::startBesideAnOldRelease,
            FormingSimulation::restartBesideTheLastVoter,
            FormingSimulation::returnToTheLastVoter,
            FormingSimulation::stallTheLastVoter,
            FormingSimulation::guessABusyMember,
            FormingSimulation::cutPodsOff,
            FormingSimulation::replacePodsDuringACut,
            FormingSimulation::losePods,
            FormingSimulation::outliveTheMembers,
            FormingSimulation::mergeTwoSurvivors);

    private final Consumer<FormingSimulation> scenario;
    /** Alternates between the two forms of a scenario that has two. */
    private final boolean variant;

    private final SimScheduler scheduler;
    private final FormingHosts hosts;
    private final SimHazelcast hazelcast;
    private final boolean durable;
    private final List<String> violations = new ArrayList<>();

    FormingSimulation(long seed) {
        this.scenario = SCENARIOS.get((int) (seed % SCENARIOS.size()));
        this.variant = seed / SCENARIOS.size() % 2 == 1;
        this.scheduler = new SimScheduler(seed * 0x9E3779B97F4A7C15L);
        this.hosts = new FormingHosts(scheduler);
        this.hazelcast = new SimHazelcast(scheduler, hosts);
        this.durable = scheduler.chance(0.3);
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
        Settings settings = variant ? listing(AUTO, 0, 1) : listing(AUTO, 0);
        serveAlone(settings);
        hosts.startTogether(settings, 1, 2);
        awaitService();
    }

    private void joinThroughANonVoter() {
        VoterPlan plan = variant ? THREE : AUTO;
        hosts.start(0, listing(plan, 0).with("cluster.form", true));
        scheduler.runFor(Duration.ofSeconds(1));
        hosts.start(1, listing(plan, 0));
        awaitService();
        hosts.start(2, Settings.of(1, plan).with("cluster.vote", false));
        awaitService();
        hosts.startTogether(listing(plan, 2), 3, 4, 5);
        awaitService();
    }

    private void loseTheFirstConnection() {
        useASlowNetwork();
        serveAlone(listing(AUTO, 0));
        SimHost second = hosts.start(1, listing(AUTO, 0));
        scheduler.runUntil("a connection", SERVICE_TIMEOUT, () -> second.mesh().isConnected(hosts.id(0)));
        hosts.network.mesh().reset(hosts.id(1), hosts.id(0));
        awaitService();
    }

    /** In the variant, a pod serves already. */
    private void startPodsBehindAFirewall() {
        hazelcast.start(listing(AUTO), 0);
        if (variant) {
            awaitService();
        }
        hosts.cutOff(1, 2);
        hazelcast.start(listing(AUTO), 1, 2, 3);
        scheduler.runFor(LONG_CUT);
        healLater();
    }

    /** Cuts off a voter or, in the variant, the two pods without a vote. */
    private void cutPodsOff() {
        hosts.addresses.cutsReject(!variant || scheduler.chance(0.5));
        servePods(0, 1, 2);
        servePods(3, 4);
        hosts.cutOff(variant ? new int[] {3, 4} : new int[] {0});
        scheduler.runFor(LONG_CUT);
        if (hosts.members().get(0).takesForEnded(hosts.members().get(1))
                || hosts.members().get(3).takesForEnded(hosts.members().get(1))) {
            violations.add("FalseProof: a running pod counts as ended");
        }
        healLater();
    }

    /** When the cut ends, all voters that the first pod knows are gone, but their group is not. */
    private void replacePodsDuringACut() {
        servePods(0, 1, 2);
        hosts.cutOff(0);
        hazelcast.start(POD, 3, 4);
        for (int host = 1; host <= 2; host++) {
            scheduler.runFor(LONG_CUT);
            hazelcast.kill(host, Duration.ZERO);
        }
        scheduler.runFor(LONG_CUT);
        useAQuickNetwork();
        hosts.network.heal();
        // Each new voter stalls between its hello and its first announcement.
        Set<Integer> unmet = new HashSet<>(Set.of(3, 4));
        Predicate<Integer> hasGreeted =
                host -> hosts.members().get(0).mesh().helloOf(hosts.id(host)).isPresent();
        while (!unmet.isEmpty()) {
            scheduler.runUntil("a hello", SERVICE_TIMEOUT, () -> unmet.stream().anyMatch(hasGreeted));
            unmet.stream().filter(hasGreeted).forEach(host -> hosts.stall(host, Duration.ofSeconds(2)));
            unmet.removeIf(hasGreeted);
        }
        healLater();
    }

    /** Two voters die or, in the variant, all three. */
    private void losePods() {
        servePods(0, 1, 2);
        servePods(3, 4);
        for (int host = variant ? 0 : 1; host <= 2; host++) {
            hazelcast.kill(host, scheduler.between(CUT, LONG_CUT));
            if (scheduler.chance(0.5)) {
                hosts.addresses.move(SimHost.name(host));
            }
        }
        endGroup();
        hazelcast.start(POD, 5);
        scheduler.runFor(LONG_CUT);
        awaitService();
    }

    /** Hazelcast never drops two pods. They restart at their addresses or, in the variant, are of 0.4.0. */
    private void outliveTheMembers() {
        if (variant) {
            hazelcast.publishNoIds();
        }
        servePods(0, 1, 2);
        hazelcast.kill(1, Duration.ofDays(1));
        hazelcast.kill(2, Duration.ofDays(1));
        endGroup();
        if (!variant) {
            hazelcast.start(POD, 1, 2);
        }
        scheduler.runFor(CUT);
        awaitService();
    }

    /** Hazelcast merges two groups that have each just lost a voter. In the variant, the second has lost none, and serves. */
    private void mergeTwoSurvivors() {
        int first = hosts.id(0).compareTo(hosts.id(1)) < 0 ? 0 : 1;
        servePods(first, 2);
        SimHazelcast otherSide = new SimHazelcast(scheduler, hosts);
        otherSide.start(POD, variant ? new int[] {1 - first} : new int[] {1 - first, 3});
        awaitService();
        scheduler.runFor(CUT);
        for (int host = 2; host <= (variant ? 2 : 3); host++) {
            hazelcast.kill(host, CUT);
            hosts.addresses.move(SimHost.name(host));
        }
        scheduler.runFor(Duration.ofSeconds(3)); // Until no leader counts on the dead.
        hosts.endGroup();
        otherSide.mergeInto(hazelcast);
        scheduler.runFor(LONG_CUT);
        awaitService();
        String survivor = "/from/" + hosts.members().get(first).voter();
        if (hosts.groups().stream().anyMatch(group -> group.endsWith(survivor) == variant)) {
            violations.add("WrongGroup: " + hosts.groups());
        }
    }

    private void servePods(int... starting) {
        hazelcast.start(POD, starting);
        awaitService();
        scheduler.runFor(CUT); // Until the seats are filled.
    }

    private void endGroup() {
        scheduler.runFor(LONGEST_DELAY.multipliedBy(2)); // Until the last messages of the dead have arrived.
        checkGroups();
        hosts.endGroup();
    }

    /** The running member misses the first handshake, but responds before the search is over. */
    private void guessABusyMember() {
        useASlowNetwork();
        serveAlone(listing(AUTO).onLoopback());
        hosts.stall(0, Duration.ofMillis(2_500));
        hosts.start(1, listing(AUTO).onLoopback());
        awaitService();
    }

    /** Only the running member learns the address of the other. */
    private void endTheSearchDuringAHandshake() {
        useASlowNetwork();
        serveAlone(listing(AUTO));
        SimHost second = hosts.start(1, listing(AUTO));
        second.mesh().seek(List.of(HazelcastMember.UNKNOWN));
        hosts.members()
                .get(0)
                .mesh()
                .seek(List.of(new HazelcastMember(
                        "second", Optional.empty(), Optional.of(second.mesh().address()))));
        scheduler.runUntil("a handshake", SERVICE_TIMEOUT, second.mesh()::hasHandshake);
        second.mesh().seek(List.of());
        awaitService();
    }

    private void startANonVoterBehindACut() {
        serveAlone(listing(AUTO, 0));
        hosts.cutOff(1);
        hosts.start(1, Settings.of(1, AUTO).with("cluster.vote", false));
        healLater();
    }

    private void cutTwoMembersApart() {
        // Outside strict mode, a refusal counts as the end of a member without a directory.
        Settings settings = variant ? withDirectory(Settings.of(1, AUTO)) : Settings.of(1, AUTO);
        hosts.addresses.cutsReject(variant);
        serveAlone(settings);
        hosts.start(1, settings);
        scheduler.runFor(CUT); // Until the second member votes.
        hosts.cutOff(1);
        healLater();
    }

    private void startWithAShortList() {
        hosts.cutOff(3, 4, 5);
        hosts.start(0, listing(THREE, 0, 3).with("cluster.form", true));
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
        Settings settings = listing(AUTO, 0);
        serveAlone(settings);
        startRefused(variant ? settings.with("cluster.name", "other") : settings.with("locks.shards", 16));
    }

    private void startBesideAnOldRelease() {
        hosts.startOutdated(0, listing(AUTO, 0));
        hosts.start(1, Settings.of(2, AUTO).with("cluster.vote", false));
        startRefused(listing(AUTO, 0, 1));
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
        String proposer =
                Stream.of(1, 2, 3).map(hosts::id).min(String::compareTo).orElseThrow();
        for (int host = 1; host <= 3; host++) {
            if (hosts.id(host).equals(proposer) == variant) {
                hosts.network.cutOneWay(hosts.id(host), hosts.id(0));
            }
            hosts.start(host, settings);
        }
        scheduler.runFor(Duration.ofMillis(10));
        hosts.stall(0, Duration.ofSeconds(1));
        scheduler.runFor(CUT);
    }

    /** The restarted members give the group up during a cut. They meet its voter again, and then each other. */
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

    /** Three of the four hosts are enough for an empty group, but have to wait for an operator then. */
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
        Settings settings =
                Settings.of(IntStream.of(listed).mapToObj(SimHost::name).toList(), plan);
        return durable ? withDirectory(settings) : settings;
    }

    private static Settings withDirectory(Settings settings) {
        return settings.with("data.dir", "simulated");
    }

    private void serveAlone(Settings settings) {
        hosts.start(0, settings);
        awaitService();
        scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)));
    }

    private void startRefused(Settings settings) {
        SimHost refused = hosts.start(2, withDirectory(settings));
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
