package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the dependencies that the documentation tells applications to declare with those of the
 * applications in {@code src/it/consumers}, which the build runs.
 */
final class DeclaredDependenciesTest {
    private static final Path CONSUMERS = Path.of("src", "it", "consumers");
    private static final Pattern DEPENDENCIES = Pattern.compile("<dependencies>.*?</dependencies>", Pattern.DOTALL);

    @Test
    void dependencies_inTheDocumentation_areThoseOfTheApplicationsThatTheBuildRuns() throws IOException {
        String version = found(Pattern.compile("<version>(.*?)</version>"), Path.of("pom.xml"))
                .findFirst()
                .orElseThrow();
        List<String> tried = Stream.of("client", "drop-in", "member", "spring")
                .flatMap(name -> found(DEPENDENCIES, CONSUMERS.resolve(name).resolve("pom.xml")))
                .map(block -> block.replace("<version>@project.version@</version>", version))
                .toList();

        try (Stream<Path> pages = Files.list(Path.of("src", "site", "markdown"))) {
            List<String> shown = Stream.concat(Stream.of(Path.of("README.md")), pages)
                    .flatMap(page -> found(DEPENDENCIES, page))
                    .filter(block -> block.contains("<artifactId>carabiner</artifactId>"))
                    .flatMap(DeclaredDependenciesTest::choices)
                    .toList();
            assertThat(shown).containsAll(tried);
            assertThat(tried).containsAll(shown);
        }
    }

    /** A comment between dependencies marks where a simpler application may stop. */
    private static Stream<String> choices(String block) {
        String[] parts = block.replace("</dependencies>", "").split("<!--[^>]*-->(?=<dependency>)", -1);
        return IntStream.rangeClosed(Math.min(2, parts.length), parts.length)
                .mapToObj(count -> String.join("", List.of(parts).subList(0, count)) + "</dependencies>");
    }

    /** Only the applications have Spring, so this is what compiles and runs those samples. */
    @Test
    void springSamples_inTheDocumentation_areThoseOfTheApplicationsThatTheBuildRuns() {
        Path page = Path.of("src", "site", "markdown", "spring.md");
        Pattern code = Pattern.compile("(?s)import .*");
        Pattern properties = Pattern.compile("(?s)<properties>.*?</properties>");

        assertThat(found(Pattern.compile("(?s)(?<=```java\n).*?(?=```)"), page))
                .containsExactlyElementsOf(Stream.of("Application", "Jobs", "Registry")
                        .flatMap(type -> found(code, CONSUMERS.resolve("spring/src/main/java/app/" + type + ".java")))
                        .toList());
        assertThat(found(properties, page))
                .containsExactlyElementsOf(found(properties, CONSUMERS.resolve("spring-3-netty/pom.xml"))
                        .toList());
    }

    @Test
    void launcherSample_inTheDocumentation_isThatOfTheApplicationThatTheBuildRuns() {
        assertThat(found(Pattern.compile("(?s)(?<=```java\n).*?(?=```)"), Path.of("src/site/markdown/drop-in.md")))
                .containsAll(found(
                                Pattern.compile("(?s)import .*"),
                                CONSUMERS.resolve("launcher/src/main/java/app/Launcher.java"))
                        .toList());
    }

    /** What matches in a file, without white space. */
    private static Stream<String> found(Pattern wanted, Path file) {
        try {
            return wanted.matcher(Files.readString(file)).results().map(match -> match.group()
                    .replaceAll("\\s+", ""));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
