package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds one faulty class with the {@code pom.xml} of this project. */
@Tag("slow")
final class UncheckedBuildIT {
    private static final String LINT_FAULT = """
            final class Faulty {
                boolean same(String text) {
                    return text.equals(text);
                }
            }
            """;

    @TempDir
    private Path project;

    private record Build(int status, String output) {}

    @Test
    void verify_rightAfterABuildThatSkipsTests_findsALintFault() throws Exception {
        Platform.assumeShell();
        Files.copy(Path.of("pom.xml"), project.resolve("pom.xml"));
        Files.copy(
                Path.of(".mvn", "jvm.config"),
                Files.createDirectory(project.resolve(".mvn")).resolve("jvm.config"));
        Path sources = Files.createDirectories(project.resolve("src/main/java"));
        Files.writeString(sources.resolve("Faulty.java"), LINT_FAULT);

        Build unchecked = maven("-DskipTests", "package");
        Build checked = maven("verify");

        assertThat(unchecked.status()).as(unchecked.output()).isZero();
        assertThat(unchecked.output()).contains("Compiling 1 source file");
        assertThat(checked.status()).as(checked.output()).isEqualTo(1);
        assertThat(checked.output()).contains("Spotless.Java is keeping 1 files clean", "[SelfEquals]");
    }

    private Build maven(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
                "--batch-mode",
                "--offline",
                "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                "-Dexec.skip")); // The copy has no contract to compile.
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(project, "maven", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().remove("MAVEN_BASEDIR");
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, quick) -> given + " " + quick);
        Process maven = builder.start();
        try {
            assertThat(maven.waitFor(5, TimeUnit.MINUTES)).isTrue();
            return new Build(maven.exitValue(), Files.readString(output));
        } finally {
            maven.destroyForcibly();
        }
    }
}
