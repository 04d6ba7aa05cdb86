package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupPollDelaysTest {
    @ParameterizedTest
    @CsvSource({"0, 2, 0", "79, 2, 0", "80, 8, 500", "200, 50, 2000", "10000, 50, 2000"})
    void pauses_growWithALargeGroup_upToALimit(int participants, int seconds, int millisAfterEvent) {
        assertThat(GroupPollDelays.betweenGroupReads(Duration.ofSeconds(2), participants))
                .hasSeconds(seconds);
        assertThat(GroupPollDelays.afterEvent(participants)).hasMillis(millisAfterEvent);
    }
}
