package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the documents against each other and against the sources. */
class PagesTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern LOG_CALL = Pattern.compile("(?s)\\.log\\((.*?)\\);\\n");
    private static final Pattern GRAVE = Pattern.compile("\\bLevel\\.(?:WARNING|ERROR)\\b");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final int PART_LENGTH = 30;
    private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)+)\"");

    @Test
    void readme_showsASmallPictureBeforeItsFirstSection() throws IOException {
        String picture = "src/site/markdown/dashboard.png";
        String readme = Page.named("README").text();

        assertThat(readme.substring(0, readme.indexOf("\n## "))).contains("](" + picture + ")");
        assertThat(Files.size(Path.of(picture))).isLessThanOrEqualTo(150_000);
    }

    /**
     * Members of one name on one host find each other, and refuse one whose {@code cluster.raft}
     * differs. The application is in remote mode and the servers are not, so their names must differ.
     */
    @Test
    void firstPrograms_formSeparateClusters() {
        ParsedOptions application = optionsOfCommand("drop-in", " Application");
        ParsedOptions server = optionsOfCommand("getting-started", " node --raft 3");

        assertThat(application.cluster().name()).isNotEqualTo(server.cluster().name());
    }

    /** The settings that the variables in front of a command give to its member. */
    private static ParsedOptions optionsOfCommand(String page, String ending) {
        List<String> commands = Page.named(page).blocks("sh").stream()
                .flatMap(String::lines)
                .filter(line -> line.endsWith(ending))
                .toList();
        assertThat(commands).hasSize(1);
        Map<String, String> environment = Pattern.compile("(CARABINER_\\w+)=(\\S+)")
                .matcher(commands.get(0))
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
        return ParsedOptions.load(environment, Map.of());
    }

    @Test
    void pages_areInTheMenuAndTheReadme() throws IOException {
        String menu = Files.readString(Path.of("src/site/SUMMARY.md"));
        for (Page page : Page.all()) {
            String file = page.path().getFileName().toString();
            if (!List.of("README.md", "index.md").contains(file)) {
                assertThat(menu).contains("(markdown/" + file + ")");
                assertThat(Page.named("README").links()).contains(Page.SITE + "/" + file);
            }
        }
    }

    @Test
    void pages_haveLinksThatWork_wholeTablesAndNamedLanguages() {
        assertThat(Page.all()).allSatisfy(page -> {
            Path folder = page.path().toAbsolutePath().getParent();
            assertThat(page.links()).as(page.toString()).allMatch(link -> Files.exists(folder.resolve(link)));
            assertThat(page.hasBrokenTable()).as(page.toString()).isFalse();
            assertThat(page.blocks())
                    .as(page.toString())
                    .noneMatch(block -> block.language().isEmpty());
        });
    }

    @Test
    void pages_linkToSectionsThatExist() {
        assertThat(Page.named("README").sectionLinks()).isNotEmpty();
        assertThat(Page.all().stream()
                        .flatMap(page -> page.sectionLinks().stream()
                                .filter(link -> !page.resolves(link))
                                .map(link -> page + ": " + link)))
                .isEmpty();
    }

    @Test
    void upgrading_hasEachStepThatARefusalNames() {
        assertThat(UpgradeStep.values())
                .allMatch(step -> Page.named("upgrading").text().contains("\n### " + step.title() + "\n"));
    }

    @Test
    void troubleshooting_hasEachErrorAndExitStatus() throws IOException {
        String page = Page.named("troubleshooting").text();
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(page).contains("| `" + code.label() + "` | " + code.status() + " |");
        }
        String statuses = Files.readString(SOURCES.resolve("dev/carabiner/internal/cli/terminal/ExitStatus.java"));
        List<MatchResult> found = Pattern.compile("int \\w+ = (\\d+);")
                .matcher(statuses)
                .results()
                .toList();
        assertThat(found)
                .hasSizeGreaterThan(5)
                .allSatisfy(status -> assertThat(page).contains("\n| " + status.group(1) + " |"));
    }

    /**
     * The page must have the beginning of the first fixed text of each call that logs a warning
     * or an error. Calls without a text of their own pass on a message from elsewhere, and are
     * not checked.
     */
    @Test
    void troubleshooting_hasEachWarningAndErrorOfTheLog() throws IOException {
        String page = Page.named("troubleshooting").text();
        List<String> missing = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                LOG_CALL.matcher(Files.readString(file))
                        .results()
                        .map(call -> call.group(1))
                        .filter(call -> GRAVE.matcher(call).find())
                        .filter(call -> !isExplained(call, page))
                        .forEach(call -> missing.add(file.getFileName() + ": " + call));
            }
        }
        assertThat(missing).isEmpty();
    }

    private static boolean isExplained(String call, String page) {
        Optional<String> first = TEXT.matcher(CONCATENATION.matcher(call).replaceAll(""))
                .results()
                .flatMap(text -> Stream.of(text.group(1).replace("''", "'").split("\\{\\d}")))
                .map(String::strip)
                .filter(part -> part.length() >= 8)
                .findFirst();
        return first.map(part -> page.contains(part.substring(0, Math.min(PART_LENGTH, part.length()))))
                .orElse(true);
    }

    @Test
    void jvmFlags_areThoseOfTheBuild() throws IOException {
        String build = Files.readString(Path.of("pom.xml"));
        String opens = build.replaceAll("(?s).*<jvm.opens>(.*?)</jvm.opens>.*", "$1");
        String block = "```text\n" + opens.replace(" --", "\n--") + "\n-Djava.util.concurrent.ForkJoinPool";
        assertThat(Page.named("configuration").text()).contains(block);
    }
}
