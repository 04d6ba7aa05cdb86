package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.config.SettingGuide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Compares the table of the page "Configuration" with the settings, and their texts with what
 * the code accepts. {@code mvn test -Dtest=ConfigurationPageTest -Dcarabiner.docs=renew}
 * rewrites the table.
 */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("src/site/markdown/configuration.md");
    private static final String HEAD = """
        | key | default | unit, bounds | effect | cost |
        |---|---|---|---|---|
        """;

    @Test
    void page_hasTheTableOfTheSettings() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf(HEAD);
        String after = page.substring(begin);
        String written = after.substring(0, after.indexOf("|\n\n") + 2);
        if (System.getProperty("carabiner.docs", "").equals("renew")) {
            Files.writeString(PAGE, page.replace(written, table()));
        } else {
            assertThat(written)
                    .as("run mvn test -Dtest=ConfigurationPageTest -Dcarabiner.docs=renew")
                    .isEqualTo(table());
        }
    }

    private static String table() {
        return ParsedOptions.guides().stream()
                .map(guide -> "| `" + guide.key() + "` | " + guide.standard() + " | " + guide.bounds() + " | "
                        + guide.effect() + " | " + guide.cost() + " |\n")
                .collect(Collectors.joining("", HEAD, ""));
    }

    /** The error for an invalid number states its bounds; the documents must state the same. */
    @Test
    void guidesAndExampleFile_sayTheBoundsOfNumbers() throws IOException {
        String example = Files.readString(Path.of("conf/carabiner.yaml"));
        Map<String, String> bounds = new LinkedHashMap<>();
        for (SettingGuide guide : ParsedOptions.guides()) {
            try {
                assertThat(ParsedOptions.defaults().with(guide.key(), "0x")).isNotNull();
            } catch (InvalidOptionException refused) {
                Matcher said =
                        Pattern.compile("expected: .*\\b(1 to \\d+)\\)").matcher(String.valueOf(refused.getMessage()));
                if (said.find()) {
                    bounds.put(guide.key(), said.group(1));
                    assertThat(guide.bounds()).as(guide.key()).contains(said.group(1));
                }
            }
        }

        assertThat(bounds).containsKeys("locks.shards", "locks.waiters.max", "ring.virtualNodes", "limits.rate");
        bounds.forEach((key, said) -> assertThat(example).as(key).containsPattern(said + "\\b"));
    }

    @Test
    void exampleFile_saysEachNumberOfTheDefaultRate() throws IOException {
        String example = Files.readString(Path.of("conf/carabiner.yaml"));
        String comment = example.substring(example.indexOf("# Requests per second"), example.indexOf("# rate:"));
        SettingGuide rate = ParsedOptions.guides().stream()
                .filter(guide -> guide.key().equals("limits.rate"))
                .findFirst()
                .orElseThrow();

        assertThat(Pattern.compile("\\d+").matcher(rate.standard()).results())
                .hasSize(2)
                .allSatisfy(number -> assertThat(comment).containsPattern("\\b" + number.group() + " if "));
    }

    @Test
    void guides_fillOneCellEach() {
        assertThat(ParsedOptions.guides()).allSatisfy(guide -> {
            List<String> cells = List.of(guide.standard(), guide.bounds(), guide.effect(), guide.cost());
            assertThat(cells).as(guide.key()).noneMatch(cell -> cell.contains("|") || cell.contains("\n"));
            assertThat(cells.subList(0, 3)).as(guide.key()).noneMatch(String::isBlank);
        });
    }
}
