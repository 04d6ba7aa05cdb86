package dev.carabiner.internal.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogNoiseFilterTest {
    private final LogNoiseFilter filter = new LogNoiseFilter();

    private boolean prints(String logger, String text) {
        LogRecord entry = new LogRecord(Level.WARNING, text);
        entry.setLoggerName(logger);
        return filter.isLoggable(entry);
    }

    @Test
    void warnings_thatDiffer_areAllPrinted() {
        assertThat(prints("io.vertx.Bus", "cannot connect to x")).isTrue();
        assertThat(prints("io.vertx.Bus", "cannot connect to y")).isTrue();
        assertThat(prints("io.vertx.Other", "cannot connect to x")).isTrue();
        assertThat(prints("io.vertx.Bus", "cannot connect to x")).isFalse();
    }

    @Test
    void warnings_thatDifferInNumbers_arePrintedUpToALimit() {
        assertThat(IntStream.range(0, 1_000)
                        .filter(i -> prints("io.vertx.Bus", "no reply at 3f2c-" + i + " from 10.0.0." + i)))
                .hasSize(10);
    }

    @Test
    void warnings_ofCarabiner_areNeverLeftOut() {
        assertThat(IntStream.range(0, 20).filter(i -> prints("dev.carabiner.Any", "again")))
                .hasSize(20);
    }
}
