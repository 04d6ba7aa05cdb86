package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.build.Programs;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the jar as users do, with the Java in {@code JAVA_NEWER_HOME}. */
final class NewerJavaIT {
    @Test
    void demo_underANewerJava_comesToTheSameEnd(@TempDir Path directory) throws Exception {
        Optional<Path> java =
                Optional.ofNullable(System.getenv("JAVA_NEWER_HOME")).map(home -> Path.of(home, "bin", "java"));
        Programs.require(java.isPresent(), "a Java newer than 17 in JAVA_NEWER_HOME");

        try (ChildProcess demo = ChildProcess.startJar(
                java.orElseThrow(), Path.of("target", "carabiner.jar"), directory, Map.of(), "demo", "--exit")) {
            assertThat(demo.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(demo.out().get(demo.out().size() - 1)).startsWith("locked 5, unlocked ");
        }
    }
}
