package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.config.InvalidOptionException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests settings as editors, templates and Windows write them. */
class WrittenSettingsTest {
    private static final ParsedOptions DEFAULTS = ParsedOptions.defaults();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "Null", "NULL", "~", "[]", "None", "<nil>", "<no value>"})
    void nothing_forAnySettingFromAnySource_leavesTheDefault(String nothing) throws IOException {
        List<OptionKey> keys = Arrays.stream(OptionKey.values())
                .filter(key -> !key.isFlagOnly())
                .filter(key -> !nothing.equals("None") || !key.guide().bounds().contains("`none`"))
                .toList();
        for (OptionKey key : keys) {
            assertThat(fromEachSource(key, nothing)).as(key.path()).containsOnly(DEFAULTS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http: null", "http: ''", "http: []", "http: {port: ''}", "zone: {}", "null", "{}", "---"})
    void nothing_forASectionOrInQuotes_leavesTheDefault(String yaml) throws IOException {
        assertThat(fromFile(yaml)).isEqualTo(DEFAULTS);
    }

    @Test
    void nothing_inALaterSource_leavesTheEarlierOne_butAnEmptyFlagTakesItBack() {
        Map<String, String> environment = Map.of("CARABINER_ZONE", "a", "CARABINER_CONFIG", "null");

        assertThat(ParsedOptions.load(environment, Map.of("zone", "null")).zone())
                .contains("a");
        assertThat(ParsedOptions.load(environment, Map.of("zone", "")).zone()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "null"     | null
            'None'     | None
            !!str ~    | ~
            !unsafe a  | a
            no         | no
            none       | none
            False      | False
            1e+06      | 1e+06
            """)
    void name_inQuotesOrLikeAnotherValue_staysText(String written, String zone) throws IOException {
        assertThat(fromFile("zone: " + written).zone()).contains(zone);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.form       | true    | True TRUE yes Yes y on ON 1
            cluster.vote       | false   | False FALSE no NO n off Off 0
            log.level          | warning | WARNING Warning
            log.level          | off     | OFF false False no
            log.format         | json    | JSON
            ring.hash          | md5     | MD5
            cluster.raft       | auto    | AUTO
            auth.mode          | none    | None NONE
            http.port          | none    | None NONE off false
            locks.waiters.max  | 1000000 | 1e+06 1.0E+6 1000000.0
            locks.ttl.default  | 500ms   | 500MS
            limits.frame       | 2KiB    | 2kib 2048b
            """)
    void spellings_fromAnySource_meanTheSame(String key, String usual, String spellings) throws IOException {
        for (String spelling : spellings.split(" ", -1)) {
            assertThat(fromEachSource(OptionKey.of(key).orElseThrow(), spelling))
                    .as(spelling)
                    .containsOnly(DEFAULTS.with(key, usual));
        }
    }

    @ParameterizedTest
    @CsvSource({"limits.connections, 20.000", "limits.connections, 1.25e+01", "auth.mode, false", "log.level, 0"})
    void value_thatCouldMeanTwoThings_isRefused(String key, String text) {
        assertThatThrownBy(() -> DEFAULTS.with(key, text)).hasMessageStartingWith(key + ": " + text + " (expected: ");
    }

    @Test
    void list_withoutEntriesIsNotSet_butWithAMissingOneIsRefused() throws IOException {
        assertThat(fromFile("auth: {jwt: {scopes: []}}").isSet("auth.jwt.scopes"))
                .isFalse();
        assertThatThrownBy(() -> fromFile("cluster: {join: [None]}"))
                .hasMessageStartingWith("cluster.join: a list (expected: a value in each entry)");
    }

    @Test
    void pathAndVoters_asTemplatesWriteThem_meanTheSame() {
        ParsedOptions options =
                ParsedOptions.load(Map.of("CARABINER_DATA_DIR", "data\r", "CARABINER_CLUSTER_RAFT", "3.0"), Map.of());

        assertThat(options.dataDir()).contains(Path.of("data"));
        assertThat(options.cluster().raft()).hasValue(3);
    }

    @Test
    void anyOrigin_withoutAuthenticationInAnyCase_isRefused() {
        assertThatThrownBy(() -> DEFAULTS.with(Map.of("auth.mode", "NONE", "http.origins", "*")))
                .hasMessageStartingWith("http.origins: * (expected: explicit origins");
    }

    @Test
    void variable_withTheLineBreakOfItsFile_isItsValue() {
        assertThat(ParsedOptions.load(Map.of("CARABINER_ZONE", "a\n", "CARABINER_HTTP_PORT", "81\r"), Map.of()))
                .isEqualTo(DEFAULTS.with(Map.of("zone", "a", "http.port", "81")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# Zürich\r\nzone: a\r\ncluster:\r\n  busPort: 81\r\n",
                "---\n# Source: chart\n---\nZone: a\nCLUSTER:\n  busport: 81\n---\n",
                "zone:\ta\t# rack\n\t\ncluster:\t\n\t# bus\n  busPort: 81\t\n",
                "{\n\t\"zone\": \"a\",\n\t\"name\": null,\n\t\"cluster\": {\n\t\t\"busPort\": 81\n\t}\n}",
                "zone: |\n  a\ncluster.busPort: \"81\"",
            })
    void file_inAnyLayoutAndEncoding_meansTheSame(String text) throws IOException {
        List<byte[]> files = List.of(
                text.getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE),
                text.getBytes(Charset.forName("windows-1252")));
        for (byte[] file : files) {
            assertThat(fromFile(file)).isEqualTo(DEFAULTS.with(Map.of("zone", "a", "cluster.busPort", "81")));
        }
    }

    @Test
    void file_withAValueInAnotherEncoding_isRefused() {
        assertThatThrownBy(() -> fromFile("data.dir: /zürich".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageStartingWith("data.dir: /z\ufffdrich (expected: a file in UTF-8 or UTF-16) in ");
    }

    @Test
    void file_withEmojiAtAnyPlace_isRead() throws IOException {
        for (String start : List.of("#", "# ")) {
            assertThat(fromFile(start + "🔒".repeat(2_000) + "\nzone: a").zone())
                    .contains("a");
        }
    }

    private List<ParsedOptions> fromEachSource(OptionKey key, String text) throws IOException {
        return List.of(
                fromFile(key.path() + ": " + text),
                ParsedOptions.load(Map.of(key.variable(), text), Map.of()),
                ParsedOptions.load(Map.of(), Map.of(key.path(), text)));
    }

    private ParsedOptions fromFile(String text) throws IOException {
        return fromFile(text.getBytes(StandardCharsets.UTF_8));
    }

    private ParsedOptions fromFile(byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("carabiner.yaml"), content);
        return ParsedOptions.load(Map.of(), Map.of("config", file.toString()));
    }

    @Test
    void path_beginningWithATilde_isInTheHomeDirectory() throws IOException {
        assertThat(fromFile("data.dir: ~/locks").dataDir()).contains(Path.of(System.getProperty("user.home"), "locks"));
        assertThat(fromFile("data.dir: locks/~").dataDir()).contains(Path.of("locks/~"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"$HOME/locks", "/srv/${NAME}", "/srv/m-$(POD)/a", "~bob/locks", "%APPDATA%/a", "%S/a", "/{{ a }}"
            })
    void path_withAVariable_isRefused(String path) {
        assertThatThrownBy(() -> fromFile("data.dir: '" + path + "'"))
                .hasMessageStartingWith("data.dir: " + path + " (expected: the path of a directory, with ")
                .hasMessageContaining("only ~/ is expanded");
        assertThatThrownBy(() -> DEFAULTS.with(Map.of("auth.mode", "tokens", "auth.tokens", path)))
                .hasMessageStartingWith("auth.tokens: " + path + " (expected: the path of a file, with ");
    }

    @Test
    void path_withAVariableAsTheNameOfAFolderThatExists_staysInUse() throws IOException {
        Path stored = Files.createDirectories(folder.resolve("$HOME/locks"));

        assertThat(fromFile("data.dir: " + stored).dataDir()).contains(stored);
    }

    @Test
    void file_beyondALimit_isRefusedByName() {
        String bomb = "zone: &a " + "x".repeat(10_000) + "\nhttp.names: [" + "*a,".repeat(500) + "]";

        assertThatThrownBy(() -> fromFile("{a: ".repeat(20_000)))
                .hasMessageContainingAll("carabiner.yaml", "16 levels");
        assertThatThrownBy(() -> fromFile(bomb)).hasMessageContainingAll("carabiner.yaml", "4000000 characters");
        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("config", "/dev/zero")))
                .hasMessage("config: /dev/zero: too large (expected: a file of at most 1048576 bytes)");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void file_withLongRunsOfOneCharacter_isJudgedQuickly() {
        for (String text : List.of(
                "\r".repeat(300_000) + "]",
                "? " + "a.".repeat(300_000),
                "data.dir: \"$A" + "\\n".repeat(300_000) + "\\0\"")) {
            assertThatThrownBy(() -> fromFile(text)).isInstanceOf(InvalidOptionException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"WARN, warning", "trace, debug", "ALL, debug", "Fatal, error", "OFF, off"})
    void logLevel_asSlf4jAndLog4jNameIt_works(String written, String meant) throws IOException {
        assertThat(fromFile("log.level: " + written).log().level()).isEqualTo(meant);
    }
}
