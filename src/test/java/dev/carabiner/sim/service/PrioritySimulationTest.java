package dev.carabiner.sim.service;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.ConsensusStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Checks that a listed member gets a seat for its priority. */
@Tag("slow")
class PrioritySimulationTest {
    private static final String PREFERRED = "n3";
    private static final Duration LEAD_TIMEOUT = ofSeconds(45);

    @TimedSeeds
    void preferredMember_thatStartsLastOrRestarts_leads(long seed) {
        TimedCluster cluster = startedWithSpare(seed, 100);
        cluster.start("n4");
        assertPreferredWillLead(cluster);

        if (seed % 4 < 2) {
            cluster.members.kill(preferred(cluster).member);
        } else {
            preferred(cluster).terminate();
        }
        cluster.pass(ofSeconds(10));
        assertThat(voters(cluster)).containsExactlyElementsOf(TimedCluster.HOSTS);
        cluster.start(PREFERRED);

        assertPreferredWillLead(cluster);
    }

    @TimedSeeds
    void preferredMember_thatKeepsCrashing_staysASpare(long seed) {
        TimedCluster cluster = startedWithSpare(seed, 100);
        List<Boolean> voted = new ArrayList<>();
        for (int crash = 0; crash < 4; crash++) {
            cluster.pass(LEAD_TIMEOUT);
            voted.add(voters(cluster).contains(PREFERRED));
            cluster.members.kill(preferred(cluster).member);
            cluster.pass(ofSeconds(6));
            cluster.start(PREFERRED);
        }

        assertThat(voted).containsExactly(true, true, false, false);
        assertThat(cluster.lostLeases()).isZero();
    }

    @TimedSeeds
    void preferredMember_thatIsStarved_staysASpare(long seed) {
        TimedCluster cluster = startedWithSpare(seed, 100);
        cluster.pass(ofSeconds(5));
        preferred(cluster).member.context().throttle(() -> cluster.scheduler.between(ofMillis(200), ofMillis(350)));
        cluster.pass(LEAD_TIMEOUT);

        assertThat(voters(cluster)).containsExactlyElementsOf(TimedCluster.HOSTS);
    }

    @TimedSeeds
    void equalPriorities_moveNoSeat(long seed) {
        TimedCluster cluster = startedWithSpare(seed, 1);
        cluster.pass(LEAD_TIMEOUT);

        assertThat(voters(cluster)).containsExactlyElementsOf(TimedCluster.HOSTS);
    }

    /** The spare shares the zone of {@code n0}, which leads in some seeds. */
    private static TimedCluster startedWithSpare(long seed, int priority) {
        TimedCluster cluster = new TimedCluster(seed, 4, 4);
        cluster.members.registerBytes(() -> 0);
        for (String host : TimedCluster.HOSTS) {
            cluster.group.priority(host, 1);
            cluster.group.zone(host, host);
            cluster.start(host);
        }
        cluster.pass(ofSeconds(10));
        cluster.running().forEach(host -> {
            host.keep(4);
            host.cycle(ofSeconds(1));
        });
        cluster.group.priority(PREFERRED, priority);
        cluster.group.zone(PREFERRED, "n0");
        cluster.start(PREFERRED);
        return cluster;
    }

    private static void assertPreferredWillLead(TimedCluster cluster) {
        cluster.running().forEach(TimedHost::forgetTimes);
        cluster.pass(LEAD_TIMEOUT);

        assertThat(cluster.leader().name()).isEqualTo(PREFERRED);
        assertThat(voters(cluster)).containsExactly("n1", "n2", PREFERRED);
        assertThat(cluster.lostLeases()).isZero();
        assertThat(cluster.running().stream()
                        .flatMap(host -> host.acquires.stream())
                        .max(Duration::compareTo)
                        .orElseThrow())
                .isLessThan(ofSeconds(1));
    }

    private static TimedHost preferred(TimedCluster cluster) {
        return cluster.running().stream()
                .filter(host -> host.name().equals(PREFERRED))
                .findAny()
                .orElseThrow();
    }

    private static List<String> voters(TimedCluster cluster) {
        return cluster.group.named(cluster.leader().member.id(), ConsensusStatus::present);
    }
}
