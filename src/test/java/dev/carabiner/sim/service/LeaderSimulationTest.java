package dev.carabiner.sim.service;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimNetwork;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;

/** Checks which voter leads, and that the lead does not go round. */
@Tag("slow")
class LeaderSimulationTest {
    private static final Duration PACE = ofMillis(500);

    @TimedSeeds
    void starvedLeader_isNamedAndGivesWay(long seed) {
        TimedCluster cluster = started(seed);
        List<TimedHost> callers = cluster.followers();
        callers.forEach(host -> {
            host.keep(12);
            host.cycle(PACE);
        });
        cluster.pass(ofSeconds(4));
        TimedHost victim = cluster.leader();

        starveWhile(cluster, victim, () -> true);
        cluster.pass(ofSeconds(10));
        callers.forEach(TimedHost::forgetTimes);
        cluster.pass(ofSeconds(10));

        assertThat(cluster.takeLeaderChanges()).isOne();
        assertThat(cluster.lostLeases()).isZero();
        for (TimedHost host : callers) {
            assertThat(host.medianAcquire()).isLessThan(ofMillis(250));
            assertThat(cluster.group.named(host.member.id(), ConsensusStatus::starved))
                    .containsExactly(victim.name());
            assertThat(cluster.group.named(host.member.id(), ConsensusStatus::slow))
                    .isEmpty();
        }
    }

    @TimedSeeds
    void starvedLeader_besideAVoterThatStops_stays(long seed) {
        TimedCluster cluster = started(seed);
        cluster.members.prepareToLeave(cluster.followers().get(0).member);
        cluster.pass(ofSeconds(2)); // The leader learns of it from the reply to its next probe.

        starveWhile(cluster, cluster.leader(), () -> true);
        cluster.pass(ofSeconds(10));

        assertThat(cluster.takeLeaderChanges()).isZero();
    }

    @TimedSeeds
    void slowLeaders_backToBack_giveWayAsQuickly(long seed) {
        TimedCluster cluster = started(seed);
        cluster.running().forEach(host -> {
            host.keep(4);
            host.cycle(PACE);
        });
        cluster.pass(ofMinutes(1));
        Set<TimedHost> victims = new HashSet<>();

        for (int turn = 1; turn <= 3; turn++) {
            TimedHost victim = cluster.leader();
            assertThat(victims.add(victim)).as("one that gave way ranks last").isTrue();
            if (cluster.scheduler.chance(0.5)) {
                cluster.directories.disk(victim.name()).delaySyncs(ofMillis(900));
            } else {
                starveWhile(cluster, victim, () -> true);
            }
            cluster.pass(ofSeconds(4));
            assertThat(cluster.takeLeaderChanges()).as("turn %d", turn).isOne();
            cluster.pass(cluster.scheduler.between(Duration.ZERO, ofSeconds(10)));
            cluster.directories.disk(victim.name()).heal();
            starveWhile(cluster, victim, () -> false);
            cluster.pass(ofSeconds(3));
        }

        cluster.pass(ofSeconds(10));
        assertThat(cluster.lostLeases()).isZero();
    }

    @TimedSeeds
    void allStarved_keepTheirLeader(long seed) {
        TimedCluster cluster = started(seed);

        cluster.running().forEach(host -> starveWhile(cluster, host, () -> true));
        cluster.pass(ofMinutes(2));

        assertThat(cluster.takeLeaderChanges()).isZero();
    }

    @TimedSeeds
    void allStarvedOnlyWhileTheyLead_stopPassingTheLeadOn(long seed) {
        TimedCluster cluster = started(seed);

        cluster.running().forEach(host -> starveWhile(cluster, host, () -> cluster.leads(host)));
        cluster.pass(ofSeconds(45));
        assertThat(cluster.takeLeaderChanges()).as("in the first minute").isOne();
        cluster.pass(ofMinutes(1));
        assertThat(cluster.takeLeaderChanges()).as("each one tries").isLessThanOrEqualTo(4);
        cluster.pass(ofMinutes(3));
        assertThat(cluster.takeLeaderChanges()).isZero();
    }

    @TimedSeeds
    void leaderStarvedByItsCompilers_stays_forTenSecondsOrUntilThereIsAnotherCause(long seed) {
        for (String cause : List.of("limit", "time", "disk")) {
            TimedCluster cluster = started(seed);
            cluster.followers().forEach(host -> host.cycle(PACE));
            TimedHost leader = cluster.leader();
            workBeside(cluster, leader, ofSeconds(1), 60, 100);
            starveWhile(cluster, leader, () -> true);

            workBeside(cluster, leader, ofSeconds(1), 60, 100);
            workBeside(cluster, leader, ofSeconds(4), 60, 0); // One long compilation.
            assertThat(cluster.takeLeaderChanges()).as("compilers").isZero();

            switch (cause) {
                case "limit" -> workBeside(cluster, leader, ofSeconds(4), 10, 100);
                case "time" -> {
                    workBeside(cluster, leader, ofSeconds(5), 60, 100);
                    assertThat(cluster.takeLeaderChanges()).as("within 10 s").isZero();
                    workBeside(cluster, leader, ofSeconds(5), 60, 100);
                }
                default -> {
                    cluster.directories.disk(leader.name()).delaySyncs(ofMillis(900));
                    workBeside(cluster, leader, ofSeconds(5), 60, 100);
                }
            }
            assertThat(cluster.takeLeaderChanges()).as(cause).isOne();
        }
    }

    @TimedSeeds
    void compilingLeader_whoseFollowersRecoverFirst_stillHasItsTenSeconds(long seed) {
        TimedCluster cluster = started(seed);
        TimedHost leader = cluster.leader();
        AtomicBoolean burst = new AtomicBoolean(true);
        workBeside(cluster, leader, ofSeconds(1), 60, 100);
        starveWhile(cluster, leader, () -> true);
        cluster.followers().forEach(host -> starveWhile(cluster, host, burst::get));
        workBeside(cluster, leader, ofSeconds(15), 60, 100);

        burst.set(false);
        workBeside(cluster, leader, ofSeconds(8), 60, 100);
        assertThat(cluster.takeLeaderChanges()).isZero();

        workBeside(cluster, leader, ofSeconds(12), 60, 100);
        assertThat(cluster.takeLeaderChanges()).isOne();
    }

    @TimedSeeds
    void starvedLeader_whoseCompilersAreLongIdle_givesWayWithinTenSeconds(long seed) {
        TimedCluster cluster = started(seed);
        cluster.followers().forEach(host -> host.cycle(PACE));
        TimedHost leader = cluster.leader();
        workBeside(cluster, leader, ofSeconds(2), 60, 100);
        workBeside(cluster, leader, ofSeconds(18), 60, 0);

        starveWhile(cluster, leader, () -> true);
        workBeside(cluster, leader, ofSeconds(8), 60, 0);

        assertThat(cluster.takeLeaderChanges()).isOne();
    }

    @TimedSeeds
    void busyLeader_isNeitherStarvedNorFar(long seed) {
        TimedCluster cluster = started(seed);
        SimContext loop = cluster.leader().member.context();

        for (int i = 0; i < 120; i++) {
            loop.run(() -> loop.work(ofMillis(290).toNanos()));
            cluster.pass(ofMillis(300));
        }

        assertThat(cluster.takeLeaderChanges()).isZero();
        assertThat(cluster.members.distances(cluster.followers().get(0).member).commit())
                .isLessThan(ofMillis(5));
    }

    @TimedSeeds
    void stoppingLeader_ofALargeTable_leadsUntilItsShardsHaveMoved_unlessItIsFar(long seed) {
        for (Duration roundTrip : List.of(ofMillis(40), ofMillis(250))) {
            TimedCluster cluster = started(new TimedCluster(seed, 32)); // Each member gets some shards.
            cluster.enlargeRegisters(4);
            TimedCluster.HOSTS.forEach(host -> cluster.distance(host, roundTrip));
            cluster.followers().forEach(host -> {
                host.keep(12);
                host.cycle(PACE);
            });
            cluster.pass(ofSeconds(40));
            TimedHost leader = cluster.leader();

            leader.terminate();
            for (int step = 0; step < 500 && cluster.leads(leader); step++) {
                cluster.pass(ofMillis(20));
            }

            assertThat(leader.service.isIdle())
                    .as("no shards at the change of leader")
                    .isEqualTo(roundTrip.toMillis() == 40);
            cluster.pass(ofSeconds(15));
            assertThat(cluster.running()).doesNotContain(leader);
            assertThat(cluster.lostLeases()).isZero();
        }
    }

    @TimedSeeds
    void largeTable_isSpread_unlessItLiesInOneShard(long seed) {
        for (int shards : List.of(1, 2)) {
            TimedCluster cluster = started(seed);
            TimedHost owner = cluster.leader();

            cluster.enlargeRegisters(shards);
            cluster.pass(ofSeconds(40));

            assertThat(owner.member.view().lockOwner().isPresent()).isEqualTo(shards == 1);
        }
    }

    @TimedSeeds
    void farLeader_handsOverOnce_afterTenSeconds(long seed) {
        TimedCluster cluster = started(seed);
        TimedHost caller = cluster.followers().get(0);
        caller.cycle(PACE);

        cluster.distance(cluster.leader().name(), ofMillis(120));
        cluster.pass(ofSeconds(10));
        assertThat(cluster.takeLeaderChanges()).isZero();
        cluster.pass(ofSeconds(15));
        caller.forgetTimes();
        cluster.pass(ofSeconds(30));

        assertThat(cluster.takeLeaderChanges()).isOne();
        assertThat(caller.medianAcquire()).isLessThan(ofMillis(60));
    }

    @TimedSeeds
    void jitter_movesNoLead(long seed) {
        TimedCluster cluster = started(seed);

        cluster.members.network().weather(new SimNetwork.Weather(0, 0, ofMillis(1), ofMillis(100)));
        cluster.pass(ofMinutes(3));

        assertThat(cluster.takeLeaderChanges()).isZero();
    }

    @TimedSeeds
    void priority_winsOverDistance_andWaitsTwiceAsLongAfterEachStarvation(long seed) {
        TimedCluster cluster = started(seed);
        TimedHost preferred = cluster.restart(cluster.followers().get(0), 1);
        cluster.distance(preferred.name(), ofMillis(60));
        cluster.pass(ofSeconds(30));

        for (int minutes : List.of(1, 2)) {
            assertThat(cluster.leads(preferred)).isTrue();
            starveWhile(cluster, preferred, () -> cluster.leads(preferred));
            cluster.pass(ofSeconds(10));
            starveWhile(cluster, preferred, () -> false);
            cluster.pass(ofMinutes(minutes));
            assertThat(cluster.leads(preferred)).isFalse();
            cluster.pass(ofSeconds(15));
        }

        assertThat(cluster.takeLeaderChanges()).isEqualTo(5);
    }

    @TimedSeeds
    void leaderOfALargeTable_thatGivesUpItsVote_choosesTheHigherPriority(long seed) {
        TimedCluster cluster = startedWithPriorities(seed);
        cluster.enlargeRegisters(4);
        assertSuccessorByPriority(cluster, seed);
    }

    @TimedSeeds
    void stoppingLeader_choosesTheHigherPriority(long seed) {
        assertSuccessorByPriority(startedWithPriorities(seed), seed);
    }

    private static TimedCluster startedWithPriorities(long seed) {
        TimedCluster cluster = new TimedCluster(seed, 4);
        cluster.group.priority("n0", 2);
        cluster.group.priority(heir(seed), 1);
        started(cluster).pass(ofSeconds(30));
        cluster.takeLeaderChanges();
        return cluster;
    }

    private static String heir(long seed) {
        return seed % 2 == 0 ? "n1" : "n2";
    }

    private static void assertSuccessorByPriority(TimedCluster cluster, long seed) {
        cluster.pass(ofSeconds(3));

        cluster.leader().terminate();
        cluster.pass(ofSeconds(3));

        assertThat(cluster.leader().name()).isEqualTo(heir(seed));
        assertThat(cluster.takeLeaderChanges()).isOne();
    }

    @TimedSeeds
    void disksThatAllStallInTurn_doNotPassTheLeadAround(long seed) {
        TimedCluster cluster = started(seed);
        cluster.running().forEach(host -> host.cycle(ofMillis(100)));
        for (int stall = 0; stall < 60; stall++) {
            String host = TimedCluster.HOSTS.get(stall % 3);
            cluster.directories.disk(host).delaySyncs(ofMillis(900));
            cluster.pass(ofMillis(500));
            cluster.directories.disk(host).heal();
            cluster.pass(ofSeconds(2));
            int changes = cluster.takeLeaderChanges();
            if (stall >= 21) {
                assertThat(changes).as("at stall %d", stall).isZero();
            }
        }
    }

    private static void workBeside(
            TimedCluster cluster, TimedHost host, Duration time, int corePercent, int compilingPercent) {
        for (long millis = 0; millis < time.toMillis(); millis += 100) {
            host.member.context().workBeside(ofMillis(corePercent), ofMillis(compilingPercent));
            cluster.pass(ofMillis(100));
        }
    }

    private static void starveWhile(TimedCluster cluster, TimedHost host, BooleanSupplier condition) {
        host.member
                .context()
                .throttle(() -> condition.getAsBoolean()
                        ? cluster.scheduler.between(ofMillis(200), ofMillis(350))
                        : Duration.ZERO);
    }

    private static TimedCluster started(long seed) {
        return started(new TimedCluster(seed, 4));
    }

    private static TimedCluster started(TimedCluster cluster) {
        cluster.members.registerBytes(() -> 0);
        TimedCluster.HOSTS.forEach(cluster::start);
        cluster.pass(cluster.scheduler.between(ofSeconds(8), ofSeconds(10)));
        cluster.takeLeaderChanges();
        return cluster;
    }
}
