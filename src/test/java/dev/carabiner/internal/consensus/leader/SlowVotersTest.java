package dev.carabiner.internal.consensus.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.MemberLiveness;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlowVotersTest {
    private static final Generation THREE = new Generation("1000/a", 1, List.of("a", "b", "c"));
    private static final Generation FIVE = new Generation("1000/a", 1, List.of("a", "b", "c", "d", "e"));
    private static final Duration SLOW = SlowVoters.SLOW_LIMIT;
    private static final int REACHED = 5;

    private final List<String> sentTo = new ArrayList<>();
    private long nowNanos;
    private final SlowVoters voters = new SlowVoters(
            "a",
            new OpenContacts() {
                @Override
                public Collection<String> connected() {
                    return List.of("b", "c");
                }
            },
            (to, packet) -> sentTo.add(to));

    private void announce(String id, VotingStatus status, boolean unseated, int reached) {
        voters.onAnnouncement(
                id,
                new Packet.Announcement(THREE, true, "a", status, unseated, true, reached, Map.of()),
                REACHED,
                nowNanos);
    }

    private void follow(String... ids) {
        List.of(ids).forEach(id -> announce(id, VotingStatus.ELIGIBLE, false, REACHED));
    }

    private boolean stepsDown(Generation generation, Duration lag) {
        voters.tick(new Packet.Lag(lag, Duration.ZERO, false), nowNanos);
        return stepsDown(generation);
    }

    private boolean stepsDown(Generation generation) {
        var noSigns = new Occasion.Starvation(Optional.empty(), Optional.empty(), false, Duration.ZERO);
        var tick = new Occasion.Tick(voters.fitness(generation, nowNanos), noSigns);
        return LeaderRules.decide(tick).action() == LeaderDecision.Action.STEP_DOWN;
    }

    @Test
    void leader_besideAHealthyQuorum_stepsDownOnlyWhenItIsSlow() {
        follow("b", "c");

        assertThat(stepsDown(THREE, SLOW.minusMillis(1))).isFalse();
        assertThat(stepsDown(THREE, SLOW)).isTrue();
    }

    @Test
    void leader_thatEveryQuorumNeeds_stays() {
        follow("b", "c");
        assertThat(stepsDown(FIVE, SLOW)).isFalse();

        follow("d");
        assertThat(stepsDown(FIVE, SLOW)).isTrue();
    }

    @Test
    void leader_besideAVoterThatIsNeitherHealthyNorSlow_stays() {
        follow("b", "c");
        voters.onReport("c", new Packet.Lag(SlowVoters.HEALTHY_LIMIT, Duration.ZERO, false), nowNanos);

        assertThat(stepsDown(THREE, SLOW)).isFalse();
        assertThat(voters.isSlow("c")).isFalse();
    }

    @Test
    void leader_besideAVoterThatCannotTakeOver_stays() {
        List<Runnable> troubles = List.of(
                () -> announce("c", VotingStatus.STOPPING, false, REACHED),
                () -> announce("c", VotingStatus.ELIGIBLE, true, REACHED),
                () -> announce("c", VotingStatus.ELIGIBLE, false, REACHED - 1),
                () -> voters.onLeaving("c"),
                () -> nowNanos += MemberLiveness.SILENCE_TIMEOUT.toNanos());
        for (Runnable trouble : troubles) {
            follow("c");
            trouble.run();
            follow("b");

            assertThat(stepsDown(THREE, SLOW)).isFalse();
        }
    }

    @Test
    void leader_thatIsElectedAgain_servesForAWhile() {
        follow("b", "c");
        assertThat(stepsDown(THREE, SLOW)).isTrue();
        voters.onSteppedDown(nowNanos);
        assertThat(stepsDown(THREE, SLOW)).isFalse();

        nowNanos += LeaderRules.HANDOVER_INTERVAL.toNanos();
        follow("b", "c");
        assertThat(stepsDown(THREE, SLOW)).isTrue();
    }

    @Test
    void leader_besideAVoterThatHasRecovered_stepsDown() {
        follow("b", "c");
        voters.onReport("c", new Packet.Lag(SLOW, Duration.ZERO, true), nowNanos);

        assertThat(stepsDown(THREE, SLOW)).isTrue();
    }

    @Test
    void starvedLeader_stepsDown() {
        Packet.Lag starved = new Packet.Lag(Duration.ZERO, SLOW, false);
        follow("b", "c");

        voters.tick(starved, nowNanos);
        assertThat(stepsDown(THREE)).isTrue();
    }

    @Test
    void report_thatIsNotRepeated_isForgotten() {
        voters.onReport("b", new Packet.Lag(SLOW, Duration.ZERO, false), nowNanos);
        assertThat(voters.isSlow("b")).isTrue();

        voters.tick(
                new Packet.Lag(Duration.ZERO, Duration.ZERO, false),
                nowNanos + MemberLiveness.SILENCE_TIMEOUT.toNanos());
        assertThat(voters.isSlow("b")).isFalse();
    }

    @Test
    void lag_isSentOnlyIfItIsUnhealthy() {
        voters.tick(new Packet.Lag(SlowVoters.HEALTHY_LIMIT.minusMillis(1), Duration.ZERO, false), nowNanos);

        assertThat(sentTo).isEmpty();

        voters.tick(new Packet.Lag(SlowVoters.HEALTHY_LIMIT, Duration.ZERO, false), nowNanos);
        assertThat(sentTo).containsExactly("b", "c");
    }
}
