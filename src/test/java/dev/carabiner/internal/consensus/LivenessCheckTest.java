package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.voters.LivenessCheck;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LivenessCheckTest {
    private final List<String> asked = new ArrayList<>();
    private final LivenessCheck livenessCheck = new LivenessCheck((to, packet) -> asked.add(to + " " + packet));

    @Test
    void call_isCompleteOnceAllHaveAnswered_andCountsOnce() {
        Set<String> members = Set.of("b", "c");

        assertThat(livenessCheck.isComplete(members, 0)).isFalse();
        assertThat(asked).containsExactlyInAnyOrder("b Ping[number=1]", "c Ping[number=1]");
        assertThat(livenessCheck.onPong("b", 1, 0)).isFalse();
        assertThat(livenessCheck.onPong("c", 0, 0)).isFalse();
        assertThat(livenessCheck.onPong("c", 1, 0)).isTrue();
        assertThat(livenessCheck.isComplete(members, 0)).isTrue();
        assertThat(livenessCheck.isComplete(members, 0)).isFalse();
        assertThat(livenessCheck.onPong("b", 1, 0)).isFalse();
    }

    @Test
    void call_thatLastsTooLong_namesTheSilentMembers() {
        long late = LivenessCheck.TIMEOUT.toNanos();
        assertThat(livenessCheck.isComplete(Set.of("b", "c"), 0)).isFalse();
        assertThat(livenessCheck.onPong("b", 1, 0)).isFalse();

        assertThat(livenessCheck.expire(late - 1)).isEmpty();
        assertThat(livenessCheck.expire(late)).containsExactly("c");
        assertThat(livenessCheck.expire(late)).isEmpty();
        assertThat(livenessCheck.onPong("c", 1, 0)).isFalse();
    }

    @Test
    void answer_thatIsReadAfterAPause_doesNotCount() {
        long late = LivenessCheck.TIMEOUT.toNanos();
        assertThat(livenessCheck.isComplete(Set.of("b"), 0)).isFalse();

        assertThat(livenessCheck.onPong("b", 1, late)).isFalse();
        assertThat(livenessCheck.expire(late)).containsExactly("b");
    }

    @Test
    void call_ofNoOtherMember_isComplete() {
        assertThat(livenessCheck.isComplete(Set.of(), 0)).isTrue();
    }

    /**
     * Seeds 19079740 and 19099747: a member died without a word, and the leader named it in the
     * place of one that left a moment later.
     */
    @Test
    void leader_ofWhoseVotersOneLeaves_doesNotNameAMemberThatHasJustDied() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c", "d");
        String spare = cluster.spare();

        cluster.kill(spare);
        Consensus drained = cluster.followers().findAny().orElseThrow();
        drained.giveUpSeat();
        Future<Void> left = drained.leave();
        cluster.pass(Duration.ofSeconds(2));

        assertThat(cluster.voters()).doesNotContain(spare);
        assertThat(left.succeeded()).isTrue();
    }
}
