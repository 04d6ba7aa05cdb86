package dev.carabiner.api.locks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs programs with virtual threads, each in a JVM of its own. */
final class VirtualThreadsIT {
    @TempDir
    private Path directory;

    @Test
    void verticle_onVirtualThreads_passesItsChecks() throws Exception {
        assertPasses(VirtualVerticle.class);
    }

    @Test
    void tenThousandWaiters_getTheirLocks_andPinNoThread() throws Exception {
        assertPasses(VirtualWaiters.class);
    }

    private void assertPasses(Class<?> program) throws Exception {
        List<String> command = TestJvm.java();
        command.addAll(List.of("-ea", "-cp", System.getProperty("java.class.path"), program.getName()));
        Path output = directory.resolve("output");

        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(15, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as(Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }
}
