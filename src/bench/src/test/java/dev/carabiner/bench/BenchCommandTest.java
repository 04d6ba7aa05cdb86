package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"missing/chart.svg", "."})
    void chart_thatCannotBeWritten_isRefusedBeforeMeasuring(String name, @TempDir Path directory) {
        String file = directory.resolve(name).toString();

        CommandRun bench = CommandRun.of(Map.of(), "bench", "--chart", file);

        assertThat(bench.status()).isEqualTo(64);
        assertThat(bench.out()).isEmpty();
        assertThat(bench.err()).contains("carabiner: --chart: " + file + " (expected: a file that can be written)");
        assertThat(directory).isEmptyDirectory();
    }
}
