package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a few classes, one of them faulty, with the {@code pom.xml} of this project. */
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

    @BeforeEach
    void createProject() throws IOException {
        Platform.assumeShell();
        Files.copy(Path.of("pom.xml"), project.resolve("pom.xml"));
        Files.copy(
                Path.of(".mvn", "jvm.config"),
                Files.createDirectory(project.resolve(".mvn")).resolve("jvm.config"));
        write("src/main/java/Faulty.java", LINT_FAULT);
    }

    @Test
    void verify_rightAfterABuildThatSkipsTests_findsALintFault() throws Exception {
        MavenRun unchecked = maven("-DskipTests", "package");
        MavenRun checked = maven("verify", "-Pslow");

        assertThat(unchecked.status()).as(unchecked.output()).isZero();
        assertThat(unchecked.output()).contains("Compiling 1 source file");
        assertThat(checked.status()).as(checked.output()).isEqualTo(1);
        assertThat(checked.output()).contains("Spotless.Java is keeping 1 files clean", "[SelfEquals]");
    }

    @Test
    void verify_rightAfterAQuickRun_findsALintFault() throws Exception {
        MavenRun quick = maven("-Pquick", "test");
        assertThat(quick.status()).as(quick.output()).isZero();
        assertThat(project.resolve("target/quick/classes/Faulty.class")).exists();
        assertThat(project.resolve("target").toFile().list()).containsExactly("quick");

        MavenRun checked = maven("verify", "-Pslow");

        assertThat(checked.status()).as(checked.output()).isEqualTo(1);
        assertThat(checked.output()).contains("Spotless.Java is keeping 1 files clean", "[SelfEquals]");
    }

    @Test
    void compilerWarning_failsOnlyTheSlowRun() throws Exception {
        write("src/main/java/Faulty.java", "final class Faulty {\n    java.util.List list;\n}\n");

        MavenRun plain = maven("compile");
        MavenRun slow = maven("compile", "-Pslow");

        assertThat(plain.status()).as(plain.output()).isZero();
        assertThat(plain.output()).contains("found raw type");
        assertThat(slow.status()).as(slow.output()).isEqualTo(1);
        assertThat(slow.output()).contains("found raw type", "-Werror");
    }

    @Test
    void slowRun_rightAfterAPlainOne_findsALintFault() throws Exception {
        MavenRun plain = maven("test");
        MavenRun slow = maven("verify", "-Pslow");

        assertThat(plain.status()).as(plain.output()).isZero();
        assertThat(slow.status()).as(slow.output()).isEqualTo(1);
        assertThat(slow.output()).contains("[SelfEquals]");
    }

    @Test
    void quickRun_compilesOnlyChangedFiles_andRunsLongTestsOnlyByName() throws Exception {
        write("src/main/java/Other.java", "final class Other {}");
        write("src/test/java/PlainTest.java", "class PlainTest { @org.junit.jupiter.api.Test void passes() {} }");
        write(
                "src/test/java/LongTest.java",
                "import org.junit.jupiter.api.*; class LongTest { @Test @Tag(\"heavy\") void passes() {} }");
        write(
                "src/test/java/OneSimulationTest.java",
                "class OneSimulationTest { @org.junit.jupiter.api.Test void passes() {} }");

        MavenRun all = maven("-Pquick", "test");
        write("src/main/java/Other.java", "final class Other { int added; }");
        MavenRun named = maven("-Pquick", "test", "-Dtest=LongTest,OneSimulationTest");

        assertThat(all.status()).as(all.output()).isZero();
        assertThat(all.output())
                .contains("Compiling 2 source files", "Running PlainTest")
                .doesNotContain("Running LongTest", "Running OneSimulationTest");
        assertThat(named.status()).as(named.output()).isZero();
        assertThat(named.output())
                .containsOnlyOnce("Compiling ")
                .contains("Compiling 1 source file", "Running LongTest", "Running OneSimulationTest");
    }

    private void write(String file, String source) throws IOException {
        Path path = project.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, source);
    }

    private MavenRun maven(String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "--offline",
                "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                "-Dexec.skip")); // The copy has no contract to compile.
        words.addAll(List.of(arguments));
        return MavenRun.of(project, words);
    }
}
