package dev.carabiner.internal.consensus.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiskLagTest {
    private static final Duration TICK = Duration.ofMillis(100);

    private final DiskLag lag = new DiskLag(0);
    private long nowNanos;

    private void sync(Duration length) {
        for (Duration busy = Duration.ZERO; busy.compareTo(length) < 0; busy = busy.plus(TICK)) {
            lag.sample(busy, nowNanos += TICK.toNanos());
        }
    }

    private void quickSyncsFor(Duration span) {
        for (long tick = span.dividedBy(TICK); tick > 0; tick--) {
            lag.sample(Duration.ofMillis(99), nowNanos += TICK.toNanos());
        }
    }

    @Test
    void lateSyncs_thatAreRare_doNotAddUp() {
        for (int i = 0; i < 100; i++) {
            sync(Duration.ofMillis(500));
            assertThat(lag.get()).isEqualTo(Duration.ofMillis(400));
            quickSyncsFor(Duration.ofSeconds(4));
        }
    }

    @Test
    void lateSyncs_betweenQuickOnes_addUp() {
        for (int i = 0; i < 10; i++) {
            sync(Duration.ofMillis(300));
            quickSyncsFor(Duration.ofMillis(500));
        }

        assertThat(lag.get()).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void lag_ofAnyLength_drainsInTwentySeconds() {
        sync(Duration.ofMinutes(10));
        quickSyncsFor(Duration.ofSeconds(19));
        assertThat(lag.get()).isPositive();

        quickSyncsFor(Duration.ofSeconds(1));
        assertThat(lag.get()).isZero();
    }

    @Test
    void pauseOfTheProcess_duringASync_hardlyCounts() {
        Duration pause = Duration.ofMinutes(1);

        lag.sample(pause, pause.toNanos());

        assertThat(lag.get()).isEqualTo(Duration.ofMillis(200));
    }
}
