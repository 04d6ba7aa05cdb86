package dev.carabiner.internal.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberHealthTest {
    private final ManualTime time = new ManualTime();
    private final ManualRing ring = new ManualRing();
    private State state = State.WHOLE;
    private Optional<RaftStatus.Group> group = Optional.empty();
    private boolean left;
    private final MemberHealth health = new MemberHealth(
            "m1", () -> new RaftStatus(state, 1, 3, 0, "", group, List.of(), Optional.empty()), ring, time);

    private void joinRingOf(String... owners) {
        ring.show(ManualRing.viewOf(1, List.of(owners), List.of()));
        health.follow(time, () -> left);
    }

    private void changeRingTo(String owner) {
        ring.changeUnheard(ManualRing.viewOf(ring.view().version() + 1, List.of(owner), List.of()));
    }

    @Test
    void objections_firstAskedAfterTheQuorumWasLost_areNone() {
        joinRingOf("m1");
        state = State.LOST;
        time.pass(Duration.ofMinutes(5));

        assertThat(health.reasonsNotReady()).isEmpty();
    }

    @Test
    void objections_ofAMemberThatWorkedOnlyBetweenTwoProbes_areNone() {
        joinRingOf();
        assertThat(health.reasonsNotReady()).containsExactly("the ring has too few active members");
        changeRingTo("m1");
        time.pass(Duration.ofSeconds(2));
        state = State.LOST;
        time.pass(Duration.ofSeconds(2));

        assertThat(health.reasonsNotReady()).isEmpty();
    }

    @Test
    void objections_firstAskedAfterFailingAloneForLong_comeAtOnce() {
        joinRingOf("m1");
        changeRingTo("m2");
        time.pass(ReadinessHistory.TOLERANCE.plusSeconds(2));

        assertThat(health.reasonsNotReady()).containsExactly("this member is not in the ring");
    }

    @Test
    void objections_askedDuringTwoShortFailures_areNone() {
        joinRingOf("m1");
        for (int failure = 0; failure < 2; failure++) {
            changeRingTo("m2");
            time.pass(Duration.ofSeconds(20));
            assertThat(health.reasonsNotReady()).isEmpty();
            changeRingTo("m1");
            time.pass(Duration.ofSeconds(4));
        }
    }

    @Test
    void quorumContact_withoutAQuorumOrARecentCheck_isRefused() {
        joinRingOf("m1");
        time.pass(Duration.ofSeconds(21));
        assertThat(health.requireQuorumContact()).isLessThanOrEqualTo(Duration.ofSeconds(2));

        state = State.LOST;
        assertThatThrownBy(health::requireQuorumContact).hasMessageContaining("quorum");
        time.pass(Duration.ofSeconds(10));
        state = State.WHOLE;
        assertThatThrownBy(health::requireQuorumContact).hasMessageContaining("quorum");

        time.pass(Duration.ofSeconds(2));
        assertThat(health.requireQuorumContact()).isLessThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void hasQuorum_afterALongLoss_waitsForTheNextRead() {
        joinRingOf("m1");
        assertThat(health.hasQuorum()).isTrue();

        state = State.LOST;
        assertThat(health.hasQuorum()).isFalse();
        time.pass(Duration.ofSeconds(11));
        state = State.WHOLE;
        assertThat(health.hasQuorum()).isFalse();

        time.pass(Duration.ofSeconds(2));
        assertThat(health.hasQuorum()).isTrue();
    }

    @Test
    void follow_onceTheMemberHasLeft_ends() {
        joinRingOf("m1");
        left = true;
        time.pass(Duration.ofSeconds(2));

        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void obstacles_activeInTheRing_areNone() {
        assertThat(MemberHealth.obstacles(ManualRing.viewOf(3, List.of("m1", "m2"), List.of()), "m1"))
                .isEmpty();
    }

    @Test
    void obstacles_leavingOrTakenOut_saySo() {
        assertThat(MemberHealth.obstacles(ManualRing.viewOf(3, List.of("m2"), List.of("m1")), "m1"))
                .containsExactly("this member is not in the ring");
        assertThat(MemberHealth.obstacles(ManualRing.viewOf(3, List.of("m2"), List.of()), "m1"))
                .containsExactly("this member is not in the ring");
    }

    @Test
    void obstacles_noActiveMember_saySo() {
        assertThat(MemberHealth.obstacles(ManualRing.viewOf(3, List.of(), List.of("m1")), "m1"))
                .containsExactly("the ring has too few active members");
    }

    @Test
    void quorumContact_ofALeaderThatHearsNoMajority_isRefusedAtOnce() {
        joinRingOf("m1");
        List<String> voters = List.of("m1", "m2", "m3");
        state = State.DEGRADED;
        group = Optional.of(new RaftStatus.Group(
                "g",
                1,
                Instant.EPOCH,
                voters,
                List.of(),
                List.of(),
                voters,
                List.of(),
                List.of(),
                Map.of(),
                Optional.of("m1")));

        assertThatThrownBy(health::requireQuorumContact)
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.details().getBoolean("noQuorum"))
                                .isTrue());
    }
}
