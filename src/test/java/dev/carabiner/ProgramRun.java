package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A program of this machine that has run to its end.
 *
 * @param output standard output and standard error
 */
public record ProgramRun(int status, String output) {
    /** Runs the command with these additional variables. {@link Programs} ends the test if it is missing. */
    public static ProgramRun of(String input, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        Programs.require(command[0]);
        Path in = Files.writeString(Files.createTempFile("program", ".in"), input);
        Path out = Files.createTempFile("program", ".out");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("%s has ended", command[0])
                    .isTrue();
            return new ProgramRun(process.exitValue(), Files.readString(out));
        } finally {
            process.destroyForcibly();
            Files.delete(in);
            Files.delete(out);
        }
    }
}
