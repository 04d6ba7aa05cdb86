package dev.carabiner.api.locks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs programs with virtual threads, on the Java in {@code JAVA_21_HOME}.
 * A newer one would prove less: from Java 24 on, a monitor pins no thread.
 */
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
        Optional<String> home = Optional.ofNullable(System.getenv("JAVA_21_HOME"));
        Programs.require(home.isPresent(), "Java 21 in JAVA_21_HOME");
        List<String> command = TestJvm.java();
        command.set(0, Path.of(home.orElseThrow(), "bin", "java").toString());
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
