package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
    @ParameterizedTest
    @CsvSource({"1000, 50000", "999, 500"})
    void sized_isSmallOnlyForAQuickLook(long millis, int expected) {
        assertThat(new Rounds(1, Duration.ofMillis(millis)).sized(50_000)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, 3000, 50000", "3, 1000, 12000", "1, 10, 40"})
    void warmUp_isShortForAQuickLook(int count, long millis, long expectedMillis) {
        assertThat(new Rounds(count, Duration.ofMillis(millis)).warmUp()).isEqualTo(Duration.ofMillis(expectedMillis));
    }
}
