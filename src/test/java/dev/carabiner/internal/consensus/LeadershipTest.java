package dev.carabiner.internal.consensus;

import static dev.carabiner.internal.consensus.ConsensusTestCluster.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who leads. At first, {@code a} does. */
class LeadershipTest {
    private final ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");

    @Test
    void leader_thatOneMemberCannotReach_givesWayToAVoterThatAllReach() {
        cluster.write("a", number(5));

        cluster.cut = (from, to) -> !from.equals("b") && !to.equals("b");
        cluster.pass(Duration.ofSeconds(5));

        assertThat(cluster.leader()).isSameAs(cluster.member("b"));
        assertThat(cluster.read("c")).contains(number(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a,b,c"})
    void voter_pausedInTheMiddleOfItsCheck_keepsItsGroup(String ids) {
        String[] members = ids.split(",", -1);
        ConsensusTestCluster paused =
                new ConsensusTestCluster(new VoterPlan(members.length), LogLimits.DEFAULT, members);
        List<Optional<String>> groups = new ArrayList<>(List.of(paused.group("a")));

        paused.pauseMillis = 15_000;
        for (int step = 0; step < 100; step++) {
            paused.pass(Duration.ofMillis(50));
            Stream.of(members).map(paused::group).forEach(groups::add);
        }

        assertThat(paused.pauseMillis).isZero();
        assertThat(groups).containsOnly(groups.get(0));
    }

    @Test
    void leader_thatMissesADeadMemberFirst_stays() {
        Optional<Generation> before = cluster.leader().generation();
        cluster.cut = (from, to) -> from.equals("c") && to.equals("a");
        cluster.pass(Duration.ofSeconds(1));

        cluster.kill("c");
        cluster.pass(Duration.ofSeconds(10));

        assertThat(cluster.leader().generation()).isEqualTo(before);
    }

    @Test
    void leader_thatIsSilent_isReplacedOnlyAfterThePresentTimeout() {
        cluster.timeout = Duration.ofMillis(1_500);
        cluster.kill("a");

        cluster.pass(Duration.ofMillis(1_300));
        assertThat(cluster.member("b").leader()).contains(cluster.voter("a"));

        cluster.pass(Duration.ofMillis(1_300));
        assertThat(cluster.member("b").leader().orElseThrow()).isNotEqualTo(cluster.voter("a"));
    }

    @Test
    void compareAndSetAsLeader_ofAFollower_isNotForwarded() {
        assertThat(cluster.outcome(cluster.member("b").register("r").compareAndSetAsLeader(null, number(1)))
                        .failed())
                .isTrue();
        assertThat(cluster.outcome(cluster.member("a").register("r").compareAndSetAsLeader(null, number(2)))
                        .result())
                .isTrue();
    }
}
