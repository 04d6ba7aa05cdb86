package dev.carabiner.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

class LatenciesTest {
    @Test
    void micros_ofAPart_isTheTimeWithinWhichSoManyWereDone() {
        Latencies latencies = new Latencies();
        for (int micros = 1; micros <= 1_000; micros++) {
            latencies.add(micros * 1_000L);
        }

        assertThat(latencies.count()).isEqualTo(1_000);
        assertThat(latencies.micros(0.5)).isCloseTo(500, withinPercentage(1));
        assertThat(latencies.micros(0.99)).isCloseTo(990, withinPercentage(1));
    }

    @Test
    void micros_ofTheShortestAndTheLongestTime_isKnownToo() {
        Latencies latencies = new Latencies();
        latencies.add(0);
        latencies.add(Long.MAX_VALUE);

        assertThat(latencies.micros(0.5)).isLessThan(0.002);
        assertThat(latencies.micros(1)).isCloseTo(Long.MAX_VALUE / 1e3, withinPercentage(1));
    }
}
