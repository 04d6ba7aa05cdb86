package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogRateTest {
    @Test
    void line_isAllowedOnceAMinute() {
        LogRate rate = LogRate.onceAMinute();

        assertThat(IntStream.of(0, 1, 59, 60, 61).filter(second -> rate.allows(TimeUnit.SECONDS.toNanos(second))))
                .containsExactly(0, 60);
    }

    @Test
    void lines_beyondTheLimit_waitForTheNextInterval() {
        LogRate rate = new LogRate(2, Duration.ofNanos(10));

        assertThat(IntStream.of(-5, -4, -3, 4, 5, 14, 14, 15).filter(rate::allows))
                .containsExactly(-5, -4, 5, 14, 15);
    }
}
