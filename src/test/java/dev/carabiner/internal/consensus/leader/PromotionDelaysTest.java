package dev.carabiner.internal.consensus.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PromotionDelaysTest {
    private final PromotionDelays delays = new PromotionDelays();
    private Duration now = Duration.ZERO;

    @Test
    void delay_doublesWithEachLostSeat_untilOneLasts() {
        assertThat(IntStream.range(0, 7).map(crash -> delayAfterVoting(20)))
                .containsExactly(30, 60, 120, 240, 480, 960, 960);
        assertThat(delayAfterVoting(960)).isEqualTo(30);
    }

    private int delayAfterVoting(int seconds) {
        IntStream.range(0, seconds).forEach(second -> tick(List.of("id")));
        tick(List.of());
        int delay = 0;
        while (delays.passed(now).isEmpty()) {
            tick(List.of());
            delay++;
        }
        return delay;
    }

    private void tick(List<String> voters) {
        now = now.plusSeconds(1);
        delays.onSeen("name", "id", now);
        delays.tick(voters, id -> true, now);
    }
}
