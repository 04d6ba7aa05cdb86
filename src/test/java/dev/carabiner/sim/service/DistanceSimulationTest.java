package dev.carabiner.sim.service;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Counts the round trips of calls and of a change of leader, among members that are far apart. */
@Tag("seeded")
class DistanceSimulationTest {
    private static final Duration FAR = ofMillis(120);

    /** The closed socket arrives, and a new dial is refused. */
    private static final double DETECTION_TRIPS = 1.5;

    /** In the slowest cycle, the acquire waits for the seal, and the release for the handover of its shard. */
    @TimedSeeds
    void leader_thatIsStopped_delaysNoCycleBeyondFourteenRoundTrips(long seed) {
        assertThat(slowestCycle(apart(seed, FAR), cluster -> cluster.leader().terminate()))
                .isLessThanOrEqualTo(14);
    }

    @TimedSeeds
    void leader_thatIsKilled_delaysNoCycleBeyondFifteenRoundTrips(long seed) {
        assertThat(slowestCycle(apart(seed, FAR), cluster -> cluster.members.kill(cluster.leader().member)))
                .isLessThanOrEqualTo(DETECTION_TRIPS + 15);
    }

    @TimedSeeds
    void leader_thatIsPausedAt250Millis_costsNoLease(long seed) {
        TimedCluster cluster = apart(seed, ofMillis(250));
        cluster.followers().forEach(host -> host.keep(12));
        cluster.pass(ofSeconds(6));

        cluster.members.pause(cluster.leader().member);
        cluster.pass(ofSeconds(15));

        assertThat(cluster.lostLeases()).isZero();
        assertThat(cluster.takeLeaderChanges()).isOne();
    }

    @TimedSeeds
    void waiters_throughAChangeOfLeader_keepTheirPlaces(long seed) {
        TimedCluster cluster = apart(seed, ofMillis(350));
        List<TimedHost> hosts = cluster.followers();
        List<Lease> held = new ArrayList<>();
        List<Integer> order = new ArrayList<>();
        int first = cluster.scheduler.random().nextInt(2);
        hosts.get(first).acquire("hot", held::add);
        for (int place : List.of(1, 2, 3, 4)) {
            cluster.pass(ofSeconds(2));
            hosts.get((first + place) % 2).acquire("hot", lease -> {
                order.add(place);
                var _ = lease.release();
            });
        }
        cluster.pass(ofSeconds(2));

        if (seed % 4 < 2) {
            cluster.members.kill(cluster.leader().member);
        } else {
            cluster.leader().terminate();
        }
        hosts.get(first).member.context().runAfter(ofSeconds(2), () -> {
            var _ = held.get(0).release();
        });
        cluster.pass(ofSeconds(30));

        assertThat(order).containsExactly(1, 2, 3, 4);
    }

    @TimedSeeds
    void thousandCallers_getAThousandCyclesASecond(long seed) {
        TimedCluster cluster = apart(seed, FAR);
        TimedHost host = cluster.followers().get(0);
        IntStream.range(0, 1_000).forEach(caller -> host.cycle(Duration.ZERO));
        cluster.pass(ofSeconds(3));
        host.forgetTimes();

        cluster.pass(ofSeconds(4));

        assertThat(host.cycles.size() / 4).isGreaterThanOrEqualTo(1_000);
    }

    /** Returns its time in round trips. */
    private static double slowestCycle(TimedCluster cluster, Consumer<TimedCluster> fault) {
        List<TimedHost> hosts = cluster.followers();
        for (TimedHost host : hosts) {
            host.keep(12);
            IntStream.range(0, 4).forEach(caller -> host.cycle(ofMillis(50)));
        }
        cluster.pass(ofSeconds(5));
        hosts.forEach(TimedHost::forgetTimes);

        fault.accept(cluster);
        cluster.pass(ofSeconds(12));

        assertThat(cluster.running()).isEqualTo(hosts);
        assertThat(cluster.lostLeases()).isZero();
        assertThat(hosts)
                .allMatch(host ->
                        host.service.coordinator().oldestWait(lock -> false).toSeconds() == 0);
        return hosts.stream()
                        .mapToDouble(host -> Collections.max(host.cycles).toNanos())
                        .max()
                        .orElseThrow()
                / FAR.toNanos();
    }

    private static TimedCluster apart(long seed, Duration roundTrip) {
        TimedCluster cluster = new TimedCluster(seed, 32);
        cluster.members.registerBytes(() -> 0);
        cluster.members.network().mesh().killOnlyProcesses();
        TimedCluster.HOSTS.forEach(host -> cluster.distance(host, roundTrip));
        TimedCluster.HOSTS.forEach(cluster::start);
        cluster.pass(cluster.scheduler.between(ofSeconds(25), ofSeconds(27)));
        cluster.takeLeaderChanges();
        return cluster;
    }
}
