package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.consensus.group.RestartCheck;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import dev.carabiner.sim.service.Hushed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single stories of what operators do on purpose. All checks of {@link PowerHistory} apply. */
@ExtendWith(Hushed.class)
final class OrderlyRestartTest {
    private static final VoterPlan THREE = new VoterPlan(3);

    private final SimScheduler scheduler = new SimScheduler(1);

    private PowerHosts hosts(int members, VoterPlan plan) {
        PowerHosts hosts = new PowerHosts(
                new Setup(members, members, plan), scheduler, new SimNetwork(scheduler), LogLimits.DEFAULT);
        hosts.restarts = false;
        hosts.history().keepTheFirst();
        return hosts;
    }

    @CanIgnoreReturnValue
    private PowerHosts startAll(PowerHosts hosts) {
        hosts.all().forEach(hosts::start);
        serves(hosts);
        scheduler.runFor(Duration.ofSeconds(3));
        return hosts;
    }

    private void serves(PowerHosts hosts) {
        scheduler.runFor(Duration.ofMillis(100));
        long sinceNanos = scheduler.nowNanos();
        scheduler.runUntil(
                "service",
                Duration.ofSeconds(15),
                () -> hosts.running().stream().allMatch(one -> one.countedNanos >= sinceNanos));
        assertThat(hosts.history().violations()).isEmpty();
    }

    private void stop(List<Host> those, Consumer<Incarnation> how) {
        those.forEach(host -> how.accept(host.running().orElseThrow()));
        scheduler.runUntil(
                "a stop", Duration.ofSeconds(3), () -> those.stream().allMatch(host -> host.process.isEmpty()));
    }

    private void stop(Host host) {
        stop(List.of(host), Incarnation::leave);
    }

    private static void wipe(Host host) {
        host.disk.put(JournalFile.NAME, Optional.empty());
    }

    /** Follows the advice of the status, and returns whom that named. */
    private Incarnation beginAnew(PowerHosts hosts) {
        hosts.history().keepTheState();
        hosts.all().forEach(hosts::start);
        scheduler.runFor(Duration.ofSeconds(20));
        Incarnation asked = hosts.running().get(2);
        List<String> survivors = asked.consensus().status().survivors();
        assertThat(survivors).isNotEmpty();
        asked.context.enter(
                () -> assertThat(asked.consensus().beginAnew(survivors.get(0))).isEmpty());
        serves(hosts);
        return hosts.processOf(survivors.get(0));
    }

    @Test
    void members_besideALostDirectory_waitForTheOneThatStoppedLast() {
        PowerHosts hosts = hosts(4, THREE);
        startAll(hosts).all().forEach(this::stop);
        wipe(hosts.all().get(2));

        hosts.all().subList(0, 3).forEach(hosts::start);
        scheduler.runFor(Duration.ofMinutes(1));

        assertThat(hosts.running()).allMatch(one -> one.countedNanos < 0);
        startAll(hosts);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void voter_thatStopped_makesAQuorumAfterACrash(int number) {
        PowerHosts hosts = startAll(hosts(3, THREE));
        stop(hosts.all().get(number));
        assertThat(hosts.running()).anyMatch(one -> one.consensus().isLeader());
        scheduler.runFor(Duration.ofSeconds(5));

        hosts.kill(hosts.all().get((number + 1) % 3));
        hosts.start(hosts.all().get(number));

        serves(hosts);
    }

    @Test
    void voter_thatIsDrained_givesUpItsSeat() {
        PowerHosts hosts = startAll(hosts(3, THREE));
        stop(hosts.all().subList(0, 1), Incarnation::drain);

        assertThat(hosts.history().newest().members()).hasSize(2);
        assertThat(hosts.all().get(0).journal().hasSeat()).isFalse();
    }

    @Test
    void two_thatStopAtOnce_needNotComeBack() {
        PowerHosts hosts = startAll(hosts(3, THREE));
        List<Host> followers = hosts.running().stream()
                .filter(one -> !one.consensus().isLeader())
                .map(one -> one.host)
                .toList();
        stop(followers, Incarnation::leave);
        followers.forEach(OrderlyRestartTest::wipe);

        startAll(hosts);
    }

    @Test
    void lastDirectory_lost_leavesACopyToBeginAnewFrom() {
        PowerHosts hosts = startAll(hosts(3, THREE));
        hosts.all().forEach(host -> stop(List.of(host), Incarnation::drain));
        wipe(hosts.all().get(2));

        assertThat(hosts.all().get(1).journal().hasCopy()).isTrue();
        assertThat(beginAnew(hosts).consensus().hasSeat()).isTrue();
    }

    /** Lets the second member end between the seal that parks and the first commit after it. */
    private PowerHosts parkedWithoutACommit() {
        PowerHosts hosts = startAll(hosts(3, THREE));
        stop(hosts.all().get(0));
        Incarnation second = hosts.running().get(0);
        hosts.all().get(2).disk.steady(Duration.ofMillis(20));
        second.leave();
        scheduler.runUntil(
                "parking",
                Duration.ofSeconds(3),
                () -> second.consensus().generation().filter(THREE::parks).isPresent());
        hosts.kill(hosts.all().get(2));
        scheduler.runUntil(
                "a stop", Duration.ofSeconds(6), () -> hosts.running().isEmpty());
        return hosts;
    }

    @Test
    void lastDirectory_lostBeforeTheParkingHasCommitted_leavesACopyToo() {
        PowerHosts hosts = parkedWithoutACommit();
        hosts.history().keepTheState();
        hosts.all().subList(0, 2).forEach(hosts::start);
        scheduler.runFor(Duration.ofSeconds(20));
        Host last = hosts.all().get(2);
        wipe(last);
        last.durable = false; // Or it might fetch a copy of its own in time.

        assertThat(beginAnew(hosts).consensus().hasSeat()).isTrue();
    }

    @Test
    void lastVoter_thatHasNotStoredTheParking_getsItFromTheCopy() {
        PowerHosts hosts = parkedWithoutACommit();
        assertThat(hosts.all().get(1).journal().hasCopy()).isTrue();
        assertThat(hosts.all().get(2).journal().generation().filter(THREE::parks))
                .isEmpty();

        hosts.all().subList(1, 3).forEach(hosts::start);

        serves(hosts);
    }

    @Test
    @Tag("slow")
    void survivor_thatDiesAtAnyMomentOfANewBeginning_isAwaited() {
        for (int millis = 0; millis <= 600; millis += 40) {
            OrderlyRestartTest story = new OrderlyRestartTest();
            story.startAll(story.withSurvivorKilledAfter(Duration.ofMillis(20 + millis)));
        }
    }

    private PowerHosts withSurvivorKilledAfter(Duration delay) {
        PowerHosts hosts = startAll(hosts(4, THREE));
        hosts.history().keepTheState();
        List<Incarnation> voters = hosts.running().stream()
                .filter(one -> one.consensus().hasSeat())
                .toList();
        for (Incarnation lost : voters.subList(1, 3)) {
            hosts.kill(lost.host);
            wipe(lost.host);
            hosts.start(lost.host);
        }
        scheduler.runFor(Duration.ofSeconds(5));
        Incarnation survivor = voters.get(0);
        survivor.context.enter(
                () -> assertThat(survivor.consensus().beginAnew(survivor.voter)).isEmpty());
        scheduler.runFor(delay);
        hosts.kill(survivor.host);
        scheduler.runFor(Duration.ofSeconds(20));
        assertThat(hosts.history().violations()).as("after %s", delay).isEmpty();
        return hosts;
    }

    @Test
    void survivor_whoseDirectoryIsLostToo_isNotAwaited() {
        PowerHosts hosts = withSurvivorKilledAfter(Duration.ZERO);
        hosts.all().stream().filter(host -> host.process.isEmpty()).forEach(OrderlyRestartTest::wipe);

        hosts.all().forEach(hosts::start);
        scheduler.runFor(Duration.ofSeconds(20));

        assertThat(hosts.running()).allMatch(one -> one.consensus().leader().isPresent());
    }

    @Test
    void journal_thatGivesWayToMembersWhoRememberNothing_isKept() {
        PowerHosts hosts = startAll(hosts(4, THREE));
        Host last = hosts.all().get(3);
        hosts.all().forEach(this::stop);
        Optional<String> parked = last.journal().generation().map(Generation::group);
        hosts.history().keep(Optional.empty());
        hosts.all().subList(0, 3).forEach(OrderlyRestartTest::wipe);
        hosts.all().subList(0, 3).forEach(hosts::start);
        serves(hosts);

        startAll(hosts);

        JournalContent kept =
                JournalContent.read(last.disk.readSynced("journal.superseded").orElseThrow());
        assertThat(kept.hasSeat()).isTrue();
        assertThat(kept.generation().map(Generation::group))
                .isEqualTo(parked)
                .isNotEqualTo(last.journal().generation().map(Generation::group));
    }

    @Test
    void fiveVoters_startedAsThree_becomeThree() {
        PowerHosts hosts = startAll(hosts(5, new VoterPlan(5)));
        hosts.all().forEach(hosts::kill);
        hosts.setup = new Setup(5, 3, THREE);

        assertThat(startAll(hosts).history().newest().voters()).hasSize(3);
    }

    @Test
    void rollingRestart_ofFourMembers_raisesNoTokens() {
        PowerHosts hosts = startAll(hosts(4, THREE));
        for (int restart = 0; restart < 24; restart++) {
            stop(hosts.all().get(restart % 4));

            assertThat(startAll(hosts).running()).allMatch(one -> one.floor == 0);
        }
    }

    @Test
    void spare_thatLeadsFirstAfterItsRestart_raisesNoTokens() {
        PowerHosts hosts = startAll(hosts(4, THREE));
        stop(hosts.all().get(0));
        Incarnation spare = startAll(hosts).all().get(0).running().orElseThrow();
        scheduler.runFor(RestartCheck.TIMEOUT);
        assertThat(spare.consensus().hasSeat()).isFalse();
        Incarnation leader = hosts.processOf(spare.consensus().leader().orElseThrow());
        List<String> voters = hosts.running().stream()
                .filter(one -> one != leader)
                .map(one -> one.voter)
                .toList();

        leader.context.run(() -> {
            var _ = leader.consensus().seal(voters, spare.voter);
        });

        assertThat(startAll(hosts).running()).allMatch(one -> one.floor == 0);
        assertThat(spare.consensus().isLeader()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {450, 700})
    void disks_thatAreAllSlow_keepALeader_andServe(int syncMillis) {
        PowerHosts hosts = startAll(hosts(3, THREE));
        hosts.all().forEach(host -> host.disk.steady(Duration.ofMillis(syncMillis)));
        scheduler.runFor(Duration.ofSeconds(30));

        List<OperationResult> answers = new ArrayList<>();
        for (int read = 0; read < 30; read++) {
            Incarnation one = hosts.running().get(read % 3);
            one.context.run(() -> one.consensus().call(new Operation.Read("r")).onSuccess(answers::add));
            scheduler.runFor(Duration.ofMillis(2_100));
        }

        assertThat(answers).hasSize(30).hasOnlyElementsOfType(OperationResult.Applied.class);
    }
}
