package dev.carabiner.artifacts;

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
    private static final Pattern SAMPLE = Pattern.compile("(?s)(?<=```java\n).*?(?=```)");

    @Test
    void dependencies_inTheDocumentation_areThoseOfTheApplicationsThatTheBuildRuns() throws IOException {
        String version = found(Pattern.compile("<version>(.*?)</version>"), Path.of("pom.xml"))
                .findFirst()
                .orElseThrow();
        List<String> tried = Stream.of("client", "drop-in", "member", "shop", "spring")
                .flatMap(name -> found(DEPENDENCIES, CONSUMERS.resolve(name).resolve("pom.xml")))
                .map(block -> block.replace("<version>@project.version@</version>", version))
                .toList();

        try (Stream<Path> pages = Files.list(Path.of("src", "site", "markdown"))) {
            List<String> shown = Stream.concat(Stream.of(Path.of("README.md")), pages)
                    .filter(page -> page.toString().endsWith(".md"))
                    .flatMap(page -> found(DEPENDENCIES, page))
                    .filter(block -> block.contains("<artifactId>carabiner"))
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
        Path withLock = CONSUMERS.resolve("with-lock");

        // The other two are Shop, which SpringPageIT runs, and NightlyReportIT.
        assertThat(samples("spring", "testing"))
                .containsAll(code(withLock, "Order", "OrderRepository", "Billing"))
                .containsAll(codeIn(withLock.resolve("src/test"), "BillingMockTest", "BillingNodeTest"))
                .hasSize(7);
        assertThat(samples("spring-recipes"))
                .containsAll(code(CONSUMERS.resolve("spring"), "Jobs", "Registry"))
                .containsAll(code(CONSUMERS.resolve("webflux"), "Orders"))
                .hasSize(3);
    }

    @Test
    void nettyProperty_inTheDocumentation_isThatOfTheApplicationThatTheBuildRuns() {
        Pattern property = Pattern.compile("<netty.version>.*?</netty.version>");

        assertThat(found(property, Path.of("src/site/markdown/compatibility.md")))
                .containsExactlyElementsOf(found(property, CONSUMERS.resolve("spring-3-netty/pom.xml"))
                        .toList());
    }

    @Test
    void quarkusSamples_inTheDocumentation_areThoseOfTheApplicationThatTheBuildRuns() {
        assertThat(samples("async", "clients"))
                .containsAll(code(Path.of("src/it/quarkus"), "Clients", "Orders", "LocksCheck"));
    }

    @Test
    void launcherSample_inTheDocumentation_isThatOfTheApplicationThatTheBuildRuns() {
        assertThat(samples("cluster-manager")).containsAll(code(CONSUMERS.resolve("launcher"), "Launcher"));
    }

    private static List<String> samples(String... pages) {
        return Stream.of(pages)
                .flatMap(page -> found(SAMPLE, Path.of("src", "site", "markdown", page + ".md")))
                .map(sample -> sample.replaceFirst("^packageapp;", ""))
                .toList();
    }

    private static List<String> code(Path application, String... types) {
        return codeIn(application.resolve("src/main"), types);
    }

    private static List<String> codeIn(Path sources, String... types) {
        return Stream.of(types)
                .flatMap(type -> found(Pattern.compile("(?s)import .*"), sources.resolve("java/app/" + type + ".java")))
                .toList();
    }

    /** What matches in a file, without white space. */
    private static Stream<String> found(Pattern wanted, Path file) {
        try {
            return wanted.matcher(Files.readString(file))
                    .results()
                    .map(match -> match.group().replaceAll("\\s+", ""));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
