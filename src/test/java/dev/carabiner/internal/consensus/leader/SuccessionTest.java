package dev.carabiner.internal.consensus.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.leader.Succession.Contender;
import dev.carabiner.internal.consensus.leader.Succession.Health;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SuccessionTest {
    private static Contender voter(String id, int reach, Health health, int priority, int millis) {
        return new Contender(id, reach, health, priority, Duration.ofMillis(millis));
    }

    private static Contender at(int millis) {
        return voter(millis + " ms", 3, Health.HEALTHY, 0, millis);
    }

    @Test
    void order_isByReachThenHealthThenPriorityThenDistance() {
        List<Contender> voters = List.of(
                voter("late", 3, Health.LATE, 100, 1),
                voter("gave way", 3, Health.GAVE_WAY, 50, 1),
                at(120),
                at(2),
                voter("priority", 3, Health.HEALTHY, 1, 250),
                voter("reach", 4, Health.LATE, 0, 250));

        assertThat(Succession.order(voters)).containsExactly("reach", "priority", "2 ms", "120 ms", "gave way", "late");
    }

    @Test
    void order_ignoresSmallDifferences() {
        assertThat(Succession.order(List.of(at(121), at(119)))).containsExactly("121 ms", "119 ms");
    }

    @ParameterizedTest
    @CsvSource({"120, 60, true", "120, 61, false", "21, 1, true", "20, 1, false"})
    void distance_replacesALeaderOnlyForAClearGain(int leader, int voter, boolean replaces) {
        assertThat(Succession.shouldReplace(at(leader), at(voter), List.of())).isEqualTo(replaces);
    }

    @Test
    void voter_besideAClearlyBetterOne_replacesNoLeader() {
        assertThat(Succession.shouldReplace(at(250), at(100), List.of(at(2)))).isFalse();
    }
}
