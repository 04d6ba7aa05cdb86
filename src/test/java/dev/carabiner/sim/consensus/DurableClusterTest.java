package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.consensus.group.RestartCheck;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalStorage;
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
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Single stories of members with data directories. All checks of {@link PowerHistory} apply. */
@ExtendWith(Hushed.class)
class DurableClusterTest {
    private static final VoterPlan THREE = new VoterPlan(3);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNetwork network = new SimNetwork(scheduler);

    private PowerHosts start() {
        PowerHosts hosts = new PowerHosts(new Setup(3, 3, THREE), scheduler, network, LogLimits.DEFAULT);
        hosts.pace = Duration.ofMillis(100);
        hosts.history().keepTheFirst();
        hosts.all().forEach(hosts::start);
        servesWithin(hosts, hosts.all(), Duration.ofSeconds(5));
        scheduler.runFor(Duration.ofSeconds(2));
        return hosts;
    }

    @CanIgnoreReturnValue
    private Duration servesWithin(PowerHosts hosts, List<Host> those, Duration bound) {
        long sinceNanos = scheduler.nowNanos();
        BooleanSupplier served = () -> those.stream()
                .allMatch(host -> host.running()
                        .filter(one -> one.countedNanos >= sinceNanos)
                        .isPresent());
        Duration took = scheduler.runUntil("service", bound, served);
        assertThat(hosts.history().violations()).isEmpty();
        return took;
    }

    private static Incarnation leader(PowerHosts hosts) {
        return hosts.running().stream()
                .filter(one -> one.consensus().isLeader())
                .findFirst()
                .orElseThrow();
    }

    private static List<Host> others(PowerHosts hosts, Host without) {
        return hosts.all().stream().filter(host -> host != without).toList();
    }

    @Test
    void all_thatLosePower_serveWithinASecond_underAHigherTokenFloor() {
        PowerHosts hosts = start();
        long outageMillis = scheduler.world().wallMillis();
        hosts.all().forEach(hosts::cutPower);
        hosts.all().forEach(hosts::start);

        servesWithin(hosts, hosts.all(), Duration.ofSeconds(1));
        assertThat(leader(hosts).floor).isGreaterThan(outageMillis - 1_000);
    }

    @Test
    void read_thatWasAnswered_isOnTheDisksOfAQuorum() {
        PowerHosts hosts = start();
        Incarnation leader = leader(hosts);
        Operation read = new Operation.Read("r");
        List<Long> disks = new ArrayList<>();

        leader.context.run(() -> leader.consensus()
                .call(read)
                .onSuccess(answer -> disks.add(hosts.all().stream()
                        .map(host -> JournalContent.read(
                                        host.disk.readSynced(JournalFile.NAME).orElseThrow())
                                .seat()
                                .orElseThrow())
                        .filter(seat -> seat.entries().stream()
                                .anyMatch(entry -> entry.getOperation().equals(read)))
                        .count())));
        scheduler.runFor(Duration.ofSeconds(1));

        assertThat(disks).singleElement().matches(count -> count >= 2);
    }

    @Test
    void one_thatRestartsBesideALeader_raisesNoFloor() {
        PowerHosts hosts = start();
        Host first = leader(hosts).host;
        for (Host follower : others(hosts, first)) {
            hosts.cutPower(follower);
            hosts.start(follower);
            scheduler.runFor(Duration.ofSeconds(1));
        }
        hosts.kill(first);

        servesWithin(hosts, others(hosts, first), Duration.ofSeconds(2));
        assertThat(leader(hosts).floor).isZero();
    }

    @Test
    void two_thatComeBackWithoutTheThird_waitTenSecondsForIt() {
        PowerHosts hosts = start();
        List<Host> two = hosts.all().subList(0, 2);
        hosts.all().forEach(hosts::cutPower);
        two.forEach(hosts::start);

        assertThat(servesWithin(hosts, two, Duration.ofSeconds(11))).isGreaterThan(RestartCheck.TIMEOUT);
    }

    /** The voter that a seal names to lead skips the pre-vote, so nothing else holds its term down. */
    @Test
    void candidate_thatMayNotStandYet_doesNotDelayTheOthers() {
        PowerHosts hosts = start();
        Incarnation leader = leader(hosts);
        Host named = others(hosts, leader.host).get(0);
        String first = named.running().orElseThrow().voter;
        List<String> voters = leader.consensus().generation().orElseThrow().voters();
        hosts.cutPower(named);
        leader.context.run(() -> {
            var _ = leader.consensus().seal(voters, first);
        });
        scheduler.runFor(Duration.ofSeconds(1));
        servesWithin(hosts, others(hosts, named), Duration.ofSeconds(1));
        hosts.cutPower(leader(hosts).host);
        hosts.start(named);
        scheduler.runFor(Duration.ofSeconds(5));

        others(hosts, named).forEach(hosts::cutPower);
        others(hosts, named).forEach(hosts::start);
        servesWithin(hosts, hosts.all(), Duration.ofSeconds(2));
    }

    @Test
    @Tag("heavy")
    void leader_whoseSyncsTakeSeconds_givesWay() {
        PowerHosts hosts = start();
        Host slow = leader(hosts).host;
        slow.disk.slow(Duration.ofSeconds(8));
        scheduler.runFor(Duration.ofSeconds(3));

        for (int second = 0; second < 20; second++) {
            assertThat(leader(hosts).host).isNotSameAs(slow);
            servesWithin(hosts, hosts.all(), Duration.ofSeconds(1));
            scheduler.runFor(Duration.ofSeconds(1));
        }
    }

    @Test
    void leader_whoseSyncsAreSlowButCauseNoTimeout_givesWayAtOnce() {
        PowerHosts hosts = start();
        hosts.pace = Duration.ofMillis(50);
        Incarnation slow = leader(hosts);
        slow.host.disk.delaySyncs(Duration.ofMillis(200));

        scheduler.runUntil(
                "the leader steps down",
                Duration.ofSeconds(4),
                () -> !slow.consensus().isLeader());
        scheduler.runFor(Duration.ofMillis(400));

        assertThat(leader(hosts)).isNotSameAs(slow);
        assertThat(hosts.running())
                .allSatisfy(one -> assertThat(one.consensus().status().slow()).containsExactly(slow.voter));
    }

    @Test
    void leader_whenAllDisksBecomeSlow_staysAlsoThroughASeal() {
        PowerHosts hosts = start();
        Incarnation first = leader(hosts);
        hosts.all().forEach(host -> host.disk.delaySyncs(Duration.ofMillis(1_100)));
        for (int step = 0; step < 100; step++) {
            scheduler.runFor(Duration.ofMillis(100));
            assertThat(first.consensus().isLeader()).isTrue();
        }

        Generation sealed = first.consensus().generation().orElseThrow();
        first.context.run(() -> {
            var _ = first.consensus().seal(sealed.voters(), first.voter);
        });
        scheduler.runFor(Duration.ofSeconds(10));

        assertThat(first.consensus().generation().orElseThrow().number()).isGreaterThan(sealed.number());
        assertThat(first.consensus().isLeader()).isTrue();
        assertThat(hosts.history().lastElectedTerm()).as("one election").isEqualTo(1);
    }

    @Test
    void voters_whoseSyncsAllTakeLongerThanAnElection_stillElectALeader() {
        PowerHosts hosts = start();
        hosts.all().forEach(host -> host.disk.steady(Duration.ofMillis(210)));
        Host first = leader(hosts).host;
        hosts.kill(first);

        servesWithin(hosts, others(hosts, first), Duration.ofSeconds(15));
    }

    @Test
    void disks_thatAreAllFull_serveAgainWhenThereIsRoom() {
        PowerHosts hosts = start();
        hosts.all().forEach(host -> host.disk.full(true));
        scheduler.runFor(Duration.ofMinutes(1));
        assertThat(hosts.running()).allMatch(one -> one.countedNanos < scheduler.nowNanos() - 50_000_000_000L);

        hosts.all().forEach(host -> host.disk.heal());
        servesWithin(hosts, hosts.all(), JournalStorage.RETRY_DELAY.plusSeconds(3));
    }

    @Test
    @Tag("heavy")
    void member_whoseDiskIsFull_servesThroughTheOthers_andVotesAgainWhenThereIsRoom() {
        PowerHosts hosts = start();
        Incarnation full = leader(hosts);
        full.host.disk.full(true);
        scheduler.runFor(Duration.ofSeconds(20));
        servesWithin(hosts, hosts.all(), Duration.ofSeconds(1));
        assertThat(full.consensus().generation().orElseThrow().voters()).doesNotContain(full.voter);
        assertThat(full.consensus().generation().orElseThrow().age()).isEqualTo(1);

        full.host.disk.heal();
        scheduler.runUntil(
                "a seat", Duration.ofSeconds(8), () -> full.consensus().hasSeat());
    }

    @Test
    void members_thatStoppedOneByOne_waitForTheLastOne() {
        PowerHosts hosts = start();
        hosts.restarts = false;
        for (Host host : hosts.all()) {
            host.running().orElseThrow().leave();
            scheduler.runUntil("a stop", Duration.ofSeconds(3), () -> host.process.isEmpty());
        }
        hosts.all().subList(0, 2).forEach(hosts::start);
        scheduler.runFor(Duration.ofMinutes(2));
        assertThat(hosts.running())
                .allMatch(one -> one.countedNanos < 0 && !one.group().isEmpty());

        hosts.start(hosts.all().get(2));
        servesWithin(hosts, hosts.all(), Duration.ofSeconds(4));
    }
}
