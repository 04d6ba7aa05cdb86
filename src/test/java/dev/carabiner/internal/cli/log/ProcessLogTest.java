package dev.carabiner.internal.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets the log up in a process of its own, because a JVM has only one. */
final class ProcessLogTest {
    public static void main(String[] args) {
        ProcessLog.setUp(System.getenv(), 1);
        Logger library = Logger.getLogger("org.example.Library");
        library.info("first entry");
        library.warning("second entry");
        library.severe("third entry");
    }

    @ParameterizedTest
    @CsvSource({"debug, 2", "error, 1", "off, 0"})
    void level_aboveWarning_holdsForLibrariesToo(String level, int lines, @TempDir Path folder) throws Exception {
        List<String> words = TestJvm.java(System.getProperty("java.class.path"));
        words.add(ProcessLogTest.class.getName());

        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().put(ProcessLog.LEVEL, level);

        try (ChildProcess process = ChildProcess.start(folder, command)) {
            assertThat(process.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(process.err())
                    .filteredOn(line -> line.endsWith(" entry"))
                    .hasSize(lines);
        }
    }
}
