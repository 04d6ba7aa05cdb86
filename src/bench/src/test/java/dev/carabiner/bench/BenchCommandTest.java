package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err), Map.of(), false);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--load damp | --load: damp (expected: ring, cold,",
                "--peers nowhere | --peers: nowhere (expected: a directory",
                "--data-dir nowhere | --data-dir: nowhere (expected: a directory",
                "--rounds 0 | --rounds: 0 (expected: 1 to 1000)",
            })
    void run_withMistake_saysFlagAndExpectationInOneLine(String line, String complaint) {
        assertThat(BenchCommand.run(terminal, line.split(" "))).isEqualTo(64);

        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains(complaint).hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing/chart.svg", "."})
    void chart_thatCannotBeWritten_isRefusedBeforeMeasuring(String name, @TempDir Path directory) {
        String file = directory.resolve(name).toString();

        assertThat(BenchCommand.run(terminal, "--chart", file)).isEqualTo(64);

        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("--chart: " + file + " (expected: a file that can be written)");
        assertThat(directory).isEmptyDirectory();
    }
}
