package dev.carabiner.internal.base.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningRateTest {
    @Test
    void warning_isDueOnceAMinute() {
        WarningRate rate = new WarningRate(0);

        assertThat(IntStream.of(0, 1, 59, 60, 61).filter(second -> rate.isDue(TimeUnit.SECONDS.toNanos(second))))
                .containsExactly(0, 60);
    }
}
