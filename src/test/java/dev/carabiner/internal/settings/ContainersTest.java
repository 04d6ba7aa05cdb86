package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Checks the container files against the existing settings and the files that the build needs. */
@SuppressWarnings("unchecked") // YAML gives maps of maps.
class ContainersTest {
    private static final Path FOLDER = Path.of("docker");
    private static final String URL = "CARABINER_URL";

    @Test
    void compose_startsMembersThatFindEachOther() throws IOException {
        Map<String, Map<String, Object>> services = services();
        List<ParsedOptions> members = new ArrayList<>();
        for (Map.Entry<String, Map<String, Object>> service : services.entrySet()) {
            ParsedOptions options = options(service.getValue());
            assertThat(options.name()).hasValue(service.getKey());
            assertThat(options.cluster().host()).isEqualTo(service.getKey());
            assertThat(options.httpAddress()).isEqualTo(service.getKey());
            assertThat(service.getValue()).containsEntry("hostname", service.getKey());
            members.add(options);
        }

        assertThat(members).hasSize(3).allSatisfy(member -> {
            assertThat(member.cluster().raft()).hasValue(members.size());
            assertThat(member.cluster().join().stream().map(JoinAddress::host))
                    .containsExactlyElementsOf(services.keySet());
            assertThat(member.cluster().join())
                    .allMatch(address -> address.port().orElse(5901)
                            == member.cluster().meshPort().number());
        });
        assertThat(members.stream().map(ParsedOptions::zone)).doesNotHaveDuplicates();
    }

    /** The default URL is on loopback, where these gateways do not listen. */
    @Test
    void compose_pointsTheCommandInEachContainerAtItsMember() throws IOException {
        assertThat(services().values()).allSatisfy(service -> {
            ParsedOptions member = options(service);
            int port = member.http().port().orElseThrow().number();
            assertThat(environment(service)).containsEntry(URL, "http://" + member.httpAddress() + ":" + port);
        });
    }

    @Test
    void compose_opensGatewaysToThisHostAlone_andNothingElse() throws IOException {
        int gateway = ParsedOptions.defaults().http().port().orElseThrow().number();
        assertThat(services().values())
                .allSatisfy(service -> assertThat((List<String>) service.get("ports"))
                        .singleElement()
                        .satisfies(port ->
                                assertThat(port).startsWith("127.0.0.1:").endsWith(":" + gateway)));
    }

    @Test
    void compose_givesEachMemberANamedVolume_thatTheUserOfTheImageOwns() throws IOException {
        String recipe = Files.readString(FOLDER.resolve("Dockerfile"));
        List<String> volumes = new ArrayList<>();
        for (Map<String, Object> service : services().values()) {
            Path directory = options(service).dataDir().orElseThrow();
            assertThat((List<String>) service.get("volumes")).singleElement().satisfies(mount -> {
                assertThat(mount).endsWith(":" + directory);
                volumes.add(mount.substring(0, mount.indexOf(':')));
            });
            assertThat(recipe)
                    .containsPattern("RUN install -d -o (\\d+) -g (\\d+) -m 700 " + directory + "\nUSER \\1:\\2\n");
        }

        assertThat(volumes)
                .containsExactlyInAnyOrderElementsOf(section("volumes").keySet());
    }

    /** With a preset, a container without a volume would forget its leases in silence. */
    @Test
    void image_setsNoDataDirectory() throws IOException {
        assertThat(Files.readAllLines(FOLDER.resolve("Dockerfile")))
                .filteredOn(line -> !line.startsWith("#"))
                .isNotEmpty()
                .noneMatch(line -> line.contains(OptionKey.DATA_DIR.variable()) || line.contains("--data-dir"));
    }

    @Test
    void image_isMadeOfWhatTheBuildMakes() throws IOException {
        String recipe = Files.readString(FOLDER.resolve("Dockerfile"));
        List<String> copied = Pattern.compile("(?m)^COPY (?!--from)(.+) \\S+$")
                .matcher(recipe)
                .results()
                .map(MatchResult::group)
                .flatMap(line -> Pattern.compile("\\s+").splitAsStream(line).skip(1))
                .filter(word -> !word.equals("./") && !word.startsWith("/"))
                .distinct()
                .toList();
        List<String> sent = Files.readAllLines(FOLDER.resolve("Dockerfile.dockerignore")).stream()
                .filter(line -> line.startsWith("!"))
                .map(line -> line.substring(1))
                .toList();

        assertThat(copied)
                .isNotEmpty()
                .allSatisfy(path -> assertThat(Path.of(path)).exists());
        assertThat(sent).containsExactlyInAnyOrderElementsOf(copied);
        assertThat(Files.readString(Path.of("pom.xml"))).contains("<finalName>carabiner</finalName>");
        assertThat(recipe).contains("/build/target/carabiner.jar", "EXPOSE 8080");
    }

    @Test
    void image_hasTheCommandBesideTheJar_andOnItsPath() throws IOException {
        assertThat(Files.readString(FOLDER.resolve("Dockerfile")))
                .contains("/build/target/carabiner.jar /build/target/carabiner /opt/carabiner/")
                .contains("ln -s /opt/carabiner/carabiner /usr/local/bin/carabiner");
    }

    @Test
    void image_checksItsHealthWithTheProbe() throws IOException {
        assertThat(Files.readString(FOLDER.resolve("Dockerfile")))
                .containsPattern(
                        "(?s) curl .*COPY docker/probe.sh /usr/local/bin/(\\S+)\n.*CMD \\[\"\\1\", \"ready\"]");
    }

    /** Compose builds all services at once, and fails if two builds write the same tag. */
    @Test
    void compose_buildsEachMemberUnderATagOfItsOwn() throws IOException {
        assertThat(services().values())
                .allSatisfy(service -> assertThat(service).containsKey("build").doesNotContainKey("image"));
    }

    @Test
    void image_hasAFirstProcessThatReapsOrphans() throws IOException {
        assertThat(Files.readString(FOLDER.resolve("Dockerfile")))
                .contains("install -y --no-install-recommends tini ", "ENTRYPOINT [\"tini\", \"--\", \"java\", ");
    }

    @Test
    void image_startsWithTheArchiveOfClassesThatItsBuildWrites() throws IOException {
        assertThat(Files.readString(FOLDER.resolve("Dockerfile")) + Files.readString(FOLDER.resolve("jvm.defaults")))
                .containsPattern("(?s)-XX:ArchiveClassesAtExit=(\\S+) -jar (\\S+) demo --exit\\n"
                        + ".*\"-jar\", \"\\2\".*\\nSharedArchiveFile=\\1\\n");
    }

    private static ParsedOptions options(Map<String, Object> service) {
        Map<String, String> environment = environment(service);
        assertThat(environment.keySet())
                .filteredOn(variable -> !variable.equals(URL))
                .allSatisfy(variable -> assertThat(variable).isIn(variables()));
        assertThat((List<String>) service.get("command")).containsExactly("node", "--insecure");
        return ParsedOptions.load(environment, Map.of("insecure", "true"));
    }

    private static Map<String, String> environment(Map<String, Object> service) {
        return ((Map<String, Object>) Objects.requireNonNull(service.get("environment")))
                .entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().toString()));
    }

    private static List<String> variables() {
        return Arrays.stream(OptionKey.values()).map(OptionKey::variable).toList();
    }

    private static Map<String, Map<String, Object>> services() throws IOException {
        return section("services");
    }

    private static Map<String, Map<String, Object>> section(String name) throws IOException {
        Map<String, Object> compose =
                (Map<String, Object>) new Load(LoadSettings.builder().build())
                        .loadFromString(Files.readString(FOLDER.resolve("compose.yaml")));
        return (Map<String, Map<String, Object>>) Objects.requireNonNull(compose.get(name));
    }
}
