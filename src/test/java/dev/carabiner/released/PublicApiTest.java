package dev.carabiner.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the public API with {@code public-api.txt}, so that it changes only on purpose.
 * {@code mvn test -Dtest=PublicApiTest -Dcarabiner.api=renew} rewrites that file. {@code
 * ReleasedSurfaceTest} has no such switch: it keeps what was released.
 */
class PublicApiTest {
    private static final Path KNOWN = Path.of(
            System.getProperty("basedir", "."), "src", "test", "resources", "dev", "carabiner", "public-api.txt");

    private static final String CHANGED = """
            The public API has changed: what is gone breaks applications, and what is new has to be kept. If that is meant, \
            run mvn test -Dtest=PublicApiTest -Dcarabiner.api=renew, commit public-api.txt, and say it in upgrading.md""";

    @Test
    void publicApi_isAsItIsWrittenDown() throws IOException {
        Set<String> api = JavaSurface.api();
        if (System.getProperty("carabiner.api", "").equals("renew")) {
            Files.createDirectories(KNOWN.getParent());
            Files.write(KNOWN, api);
        }
        Set<String> known = new TreeSet<>(Files.exists(KNOWN) ? Files.readAllLines(KNOWN) : List.of());
        assertThat(Stream.concat(without("gone: ", known, api), without("new: ", api, known)))
                .as(CHANGED)
                .isEmpty();
    }

    private static Stream<String> without(String mark, Set<String> lines, Set<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).map(line -> mark + line);
    }
}
