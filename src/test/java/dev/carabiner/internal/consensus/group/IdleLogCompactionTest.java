package dev.carabiner.internal.consensus.group;

import static dev.carabiner.internal.consensus.group.IdleLogCompaction.LONG_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class IdleLogCompactionTest {
    private final IdleLogCompaction log = new IdleLogCompaction(0);
    private long registerBytes;
    private long nowNanos;

    private List<Boolean> endsAt(long... lengths) {
        return LongStream.of(lengths)
                .mapToObj(bytes ->
                        log.shouldCompact(bytes, () -> registerBytes, nowNanos += IdleLogCompaction.INTERVAL.toNanos()))
                .toList();
    }

    @Test
    void log_thatStopsGrowing_endsIfItIsLong() {
        assertThat(endsAt(1_000, 1_000, 3 * LONG_BYTES, 3 * LONG_BYTES + 1_000))
                .containsExactly(false, false, false, true);
    }

    @Test
    void log_ofABusyCluster_goesOnAlsoInItsNextGeneration() {
        assertThat(endsAt(2 * LONG_BYTES, 9 * LONG_BYTES, 3 * LONG_BYTES)).containsOnly(false);
    }

    @Test
    void pause_shorterThanTheInterval_endsNothing() {
        assertThat(endsAt(LONG_BYTES)).containsOnly(false);

        assertThat(log.shouldCompact(LONG_BYTES, () -> 0, nowNanos + 1_000_000_000))
                .isFalse();
    }

    @Test
    void log_shorterThanTheRegisters_stays() {
        registerBytes = 5 * LONG_BYTES;

        assertThat(endsAt(4 * LONG_BYTES, 4 * LONG_BYTES)).containsOnly(false);
    }
}
