package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.DurationText;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedOptionsTest {
    private static final Path EXAMPLE = Path.of("conf/carabiner.yaml");

    @TempDir
    Path folder;

    @Test
    void defaults_nothingWritten_areTheDocumentedOnes() {
        ParsedOptions options = ParsedOptions.defaults();

        assertThat(options.name()).isEmpty();
        assertThat(options.zone()).isEmpty();
        assertThat(options.weight()).isEqualTo(1);
        assertThat(options.cluster())
                .isEqualTo(new ParsedOptions.Cluster(
                        "carabiner-" + System.getProperty("user.name"),
                        "127.0.0.1",
                        new Port(5801, false),
                        new Port(0, false),
                        new Port(5901, false),
                        List.of(),
                        OptionalInt.empty(),
                        true,
                        false,
                        Optional.empty(),
                        List.of()));
        assertThat(options.http())
                .isEqualTo(new ParsedOptions.Http(
                        "127.0.0.1",
                        Optional.of(new Port(8080, false)),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty()));
        assertThat(options.auth().mode()).isEqualTo(AuthOptions.Mode.NONE);
        assertThat(options.locks())
                .isEqualTo(new ParsedOptions.Locks(
                        32,
                        Duration.ofSeconds(30),
                        Duration.ofMillis(100),
                        Duration.ofHours(24),
                        Duration.ofHours(1),
                        100_000,
                        32 << 20,
                        Duration.ZERO));
        assertThat(options.ring()).isEqualTo(new ParsedOptions.Ring(256, "xxh3", 1));
        assertThat(options.limits())
                .isEqualTo(new ParsedOptions.Limits(65_536, 1_048_576, 20_000, OptionalInt.empty(), 32_768));
        assertThat(options.detection())
                .isEqualTo(new ParsedOptions.Detection(Duration.ofMillis(100), Duration.ofMillis(500)));
        assertThat(options.log()).isEqualTo(new ParsedOptions.Log("text", "info"));
        assertThat(options.insecure()).isFalse();
    }

    @Test
    void load_log_byFileAndEnvironment() throws IOException {
        Path file = Files.writeString(folder.resolve("log.yaml"), "log:\n  format: json\n  level: off\n");

        assertThat(ParsedOptions.load(Map.of("CARABINER_LOG_LEVEL", "debug"), Map.of("config", file.toString()))
                        .log())
                .isEqualTo(new ParsedOptions.Log("json", "debug"));
        assertThat(ParsedOptions.load(Map.of(), Map.of("config", file.toString()))
                        .log())
                .isEqualTo(new ParsedOptions.Log("json", "off"));
        assertThatThrownBy(() -> ParsedOptions.load(Map.of("CARABINER_LOG_FORMAT", "xml"), Map.of()))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageContaining("log.format: xml (expected: text, json)");
    }

    @Test
    void rate_dependsOnWhoCanReachTheGateway_unlessItIsSaid() {
        ParsedOptions local = ParsedOptions.defaults();
        ParsedOptions reachable = local.with(Map.of("http.host", "0.0.0.0", "insecure", "true"));

        assertThat(local.limits().rate()).isEmpty();
        assertThat(local.with("limits.rate", "50").limits().rate()).hasValue(50);
        assertThat(reachable.limits().rate()).hasValue(1_000);
        assertThat(reachable.with("limits.rate", "none").limits().rate()).isEmpty();
        assertThat(local.subjectRate()).isEmpty();
        assertThat(reachable.subjectRate()).hasValue(10_000);
        assertThat(reachable.with("limits.rate", "1000").subjectRate()).hasValue(1_000);
    }

    @Test
    void load_exampleFile_isExactlyTheDefaults() {
        assertThat(ParsedOptions.load(Map.of(), Map.of("config", EXAMPLE.toString())))
                .isEqualTo(ParsedOptions.defaults());
    }

    @Test
    void load_exampleFileWithRaft_isExactlyTheDefaultsWithRaft() {
        assertThat(ParsedOptions.load(Map.of(), Map.of("config", EXAMPLE.toString(), "cluster.raft", "3")))
                .isEqualTo(ParsedOptions.defaults().with("cluster.raft", "3"));
    }

    @Test
    void exampleFile_everyCommentedKeyTakenIn_namesEveryKeyThatAFileMaySet() throws IOException {
        // A commented key is a line "# key: value" whose value is valid as it stands.
        String all = Files.readString(EXAMPLE).replaceAll("(?m)^( *)# ([a-zA-Z]+): (\\S+|\\[.*])$", "$1$2: $3");

        assertThat(OptionsFile.read(write(all).toString()).keySet())
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(OptionKey.values())
                        .filter(key -> !key.isFlagOnly())
                        .toList());
    }

    @Test
    void load_fileEnvironmentAndFlags_laterOverridesEarlier() throws IOException {
        Path file = write("{http: {port: 1001}, locks: {shards: 8, coldStartGrace: 7s}, zone: file}");
        Map<String, String> environment = Map.of(
                "CARABINER_CONFIG", file.toString(), "CARABINER_LOCKS_SHARDS", "16", "CARABINER_ZONE", "environment");

        ParsedOptions options = ParsedOptions.load(environment, Map.of("zone", "flag", "cluster.raft", "3"));

        assertThat(options.http().port()).hasValue(new Port(1001, true));
        assertThat(options.locks().shards()).isEqualTo(16);
        assertThat(options.locks().coldStartGrace()).isEqualTo(Duration.ofSeconds(7));
        assertThat(options.zone()).contains("flag");
    }

    @Test
    void port_none_isNoPort_andLimitsTheRate() {
        ParsedOptions options = ParsedOptions.defaults().with("http.port", "none");

        assertThat(options.http().port()).isEmpty();
        assertThat(options.limits().rate()).hasValue(1_000);
    }

    @Test
    void load_environment_coversEveryKeyAndIgnoresStrangers() {
        Map<String, String> environment = Map.of(
                "CARABINER_HTTP_PORT", "0",
                "CARABINER_LOCKS_COLD_START_GRACE", "1s",
                "CARABINER_CLUSTER_BUS_PORT", "7000",
                "CARABINER_CLUSTER_RAFT", "5",
                "CARABINER_CLUSTER_JOIN", "a:1, b,[::1]:3",
                "CARABINER_URL", "http://elsewhere",
                "CARABINER_WEIGHT", "",
                "CARABINER_INSECURE", "true");

        ParsedOptions options = ParsedOptions.load(environment, Map.of());

        assertThat(options.http().port()).hasValue(new Port(0, true));
        assertThat(options.http().port().orElseThrow().isAny()).isTrue();
        assertThat(options.locks().coldStartGrace()).isEqualTo(Duration.ofSeconds(1));
        assertThat(options.cluster().busPort()).isEqualTo(new Port(7000, true));
        assertThat(options.cluster().join())
                .containsExactly(
                        new JoinAddress("a", OptionalInt.of(1)),
                        new JoinAddress("b", OptionalInt.empty()),
                        new JoinAddress("::1", OptionalInt.of(3)));
        assertThat(options.weight()).isEqualTo(1);
        assertThat(options.insecure()).isFalse();
    }

    @Test
    void load_variablesOfTheServicesOfAPlatform_areIgnored() {
        Map<String, String> environment = Map.ofEntries(
                // Kubernetes, for the services carabiner, carabiner-http, carabiner-cluster and
                // carabiner-cluster-bus.
                Map.entry("CARABINER_PORT", "tcp://10.96.0.11:8080"),
                Map.entry("CARABINER_SERVICE_HOST", "10.96.0.11"),
                Map.entry("CARABINER_PORT_8080_TCP_ADDR", "10.96.0.11"),
                Map.entry("CARABINER_HTTP_PORT", "tcp://10.96.0.12:8080"),
                Map.entry("CARABINER_HTTP_SERVICE_PORT_HTTP", "8080"),
                Map.entry("CARABINER_CLUSTER_PORT", "sctp://10.96.0.13:5801"),
                Map.entry("CARABINER_CLUSTER_BUS_PORT", "udp://[fd00::1]:7000"),
                // Docker, for a container linked as carabiner-cluster.
                Map.entry("CARABINER_CLUSTER_NAME", "/app/carabiner-cluster"),
                // The user.
                Map.entry("CARABINER_NAME", "a"));

        ParsedOptions options = ParsedOptions.load(environment, Map.of("http.port", "8081"));

        assertThat(options).isEqualTo(ParsedOptions.defaults().with(Map.of("name", "a", "http.port", "8081")));
        assertThat(options.with("zone", "b").ignoredVariables())
                .containsExactlyInAnyOrder(
                        "CARABINER_HTTP_PORT=tcp://10.96.0.12:8080",
                        "CARABINER_CLUSTER_PORT=sctp://10.96.0.13:5801",
                        "CARABINER_CLUSTER_BUS_PORT=udp://[fd00::1]:7000",
                        "CARABINER_CLUSTER_NAME=/app/carabiner-cluster");
    }

    @ParameterizedTest
    @CsvSource({
        "CARABINER_HTTP_PORT, http://10.96.0.12:8080",
        "CARABINER_HTTP_PORT, 10.96.0.12",
        "CARABINER_HTTP_PORT, ' tcp://10.96.0.12:8080'",
        "CARABINER_CLUSTER_PORT, tcp",
        "CARABINER_HTTP_HOST, tcp://10.96.0.12:8080",
        "CARABINER_LOCKS_SHARDS, tcp://10.96.0.12:8080",
    })
    void load_aVariableThatNoPlatformSets_isStillChecked(String variable, String value) {
        assertThatThrownBy(() -> ParsedOptions.load(Map.of(variable, value), Map.of()))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageContaining("in the environment, " + variable);
    }

    @Test
    void load_aNameThatLooksLikeALink_isANameWithoutTheAddressOfTheLink() {
        assertThat(ParsedOptions.load(Map.of("CARABINER_NAME", "/rack/a"), Map.of())
                        .name())
                .contains("/rack/a");
    }

    @Test
    void load_badValue_namesKeyValueExpectationAndOrigin() throws IOException {
        Path file = write("http:\n  port: 70000\n");

        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("config", file.toString())))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessage("http.port: 70000 (expected: none, or 0 to 65535) in " + file);
        assertThatThrownBy(() -> ParsedOptions.load(Map.of("CARABINER_HTTP_PORT", "10.0.0.1:80"), Map.of()))
                .hasMessage("http.port: 10.0.0.1:80 (expected: none, or 0 to 65535) in the environment,"
                        + " CARABINER_HTTP_PORT");
        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("http.port", "x")))
                .hasMessage("http.port: x (expected: none, or 0 to 65535) in the flags");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    'http: {prt: 1}'                | http.prt: 1 (expected: a known key: http.host, http.port,
                    'locks: {ttl: {max: {x: 1}}}'   | locks.ttl.max: a section (expected: one value)
                    'locks: {ttl: {foo: 1s}}'       | locks.ttl.foo: 1s (expected: a known key: locks.ttl.default
                    'http: 8080'                    | http: 8080 (expected: a section of keys)
                    'http: {port: [1]}'             | http.port: a list (expected: one value)
                    'cluster: {join: [[a]]}'        | cluster.join: a list (expected: a list of HOST
                    '- a'                           | config: a list (expected: a section of keys)
                    'insecure: true'                | insecure: true (expected: a known key: name, zone
                    'http: {tls: {cert: a}}'        | http.tls.cert: a (expected: a known key: http.tls.certificate
                    'http: {names: [[a]]}'          | http.names: a list (expected: a list of words)
                    'a: &x {b: *x}'                 | line 1: beyond a limit
                    '{http.port: 1, http: {port: 2}}' | http.port: 2 (expected: each key once)
                    'auth: {mode: basic}'           | auth.mode: basic (expected: none, tokens, jwt)
                    'name: a b'                | name: a b (expected: 1 to 128 characters of printable
                    'http: {trustedProxies: [a]}'   | http.trustedProxies: a (expected: 1 to 100 entries of an address
                    'http: {trustedProxies: 10.0.0.0/33}' | http.trustedProxies: 10.0.0.0/33 (expected: 1 to 100
                    'cluster: {join: [a, null, c]}' | cluster.join: a list (expected: a value in each entry
                    'http: {prt: null}'             | http.prt: null (expected: a known key
                    '{zone: null, Zone: a}'         | Zone: a (expected: each key once)
                    'zone: [a'                      | (expected: YAML)
                    'name: !!java.net.URL [x]'      | name: a list (expected: one value)
                    'name: !vault x'                | name: a value tagged !vault (expected: one value)
                    """)
    void load_badFile_isRefusedWithKeyAndExpectation(String yaml, String message) throws IOException {
        Path file = write(yaml);

        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("config", file.toString())))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageContaining(message)
                .hasMessageContaining(file.toString());
    }

    @Test
    void load_missingFile_isRefused() {
        Path missing = folder.resolve("none.yaml");

        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("config", missing.toString())))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessage("config: " + missing + " (expected: a readable file)");
    }

    @Test
    void load_emptyFileAndEmptySections_areTheDefaults() throws IOException {
        Path empty = write("# nothing\n");
        Path sections = Files.writeString(folder.resolve("sections.yaml"), "zone:\nhttp:\nlocks:\n  ttl:\n");

        assertThat(ParsedOptions.load(Map.of(), Map.of("config", empty.toString())))
                .isEqualTo(ParsedOptions.defaults());
        assertThat(ParsedOptions.load(Map.of(), Map.of("config", sections.toString())))
                .isEqualTo(ParsedOptions.defaults());
    }

    @Test
    void load_scalarsThatYamlCouldReadOtherwise_stayAsWritten() throws IOException {
        Path file = write("{name: 0x10, zone: yes}");

        ParsedOptions options = ParsedOptions.load(Map.of(), Map.of("config", file.toString()));

        assertThat(options.name()).contains("0x10");
        assertThat(options.zone()).contains("yes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    name                  | ..      | name: .. (expected: any name but . and ..)
                    weight                | 0       | weight: 0 (expected: 0.001 to 100.0)
                    weight                | NaN     | weight: NaN (expected: 0.001 to 100.0)
                    cluster.name          | ''      | cluster.name:  (expected: 1 to 128 characters
                    cluster.host          | 0.0.0.0 | cluster.host: 0.0.0.0 (expected: one address of this host
                    cluster.host          | a:b/c   | cluster.host: a:b/c (expected: a host name or address
                    cluster.join          | a:0     | cluster.join: a:0 (expected: 1 to 100 entries of HOST
                    cluster.join          | a,,b    | cluster.join: a,,b (expected: 1 to 100 entries of HOST
                    cluster.join          | [::1    | cluster.join: [::1 (expected: 1 to 100 entries of HOST
                    cluster.raft          | 4       | cluster.raft: 4 (expected:
                    cluster.tls.names     | a       | cluster.tls.names: a (expected: none without cluster.tls.certificate
                    cluster.tls.names     | a:80    | cluster.tls.names: a:80 (expected: 1 to 100 entries of the name or host
                    cluster.tls.names     | *.a     | cluster.tls.names: *.a (expected: 1 to 100 entries of the name or host
                    http.host             | 0.0.0.0 | http.host: 0.0.0.0 (expected: a loopback address while auth.mode
                    http.host             | 127.evil.example | (expected: a loopback address while auth.mode is none
                    locks.shards          | 0       | locks.shards: 0 (expected: 1 to 1024)
                    locks.ttl.default     | 10      | locks.ttl.default: 10 (expected: 100ms to 24h, a number with its
                    locks.ttl.default     | 50ms    | locks.ttl.default: 50ms (expected: 100ms to 24h)
                    locks.ttl.max         | 1s      | locks.ttl.default: 30s (expected: 100ms to 1s)
                    locks.ttl.min         | 9ms     | locks.ttl.min: 9ms (expected: 10ms to 1h)
                    locks.wait.max        | -1s     | locks.wait.max: -1s (expected: 0s to 720h
                    locks.waiters.max     | 1e6     | locks.waiters.max: 1e6 (expected: 1 to 1000000)
                    ring.virtualNodes     | 4097    | ring.virtualNodes: 4097 (expected: 1 to 4096)
                    ring.hash             | crc     | ring.hash: crc (expected:
                    limits.frame          | 64KB    | limits.frame: 64KB (expected: 1KiB to 16MiB, a number with its
                    limits.body           | 65MiB   | limits.body: 65MiB (expected: 1KiB to 64MiB)
                    limits.rate           | 0       | limits.rate: 0 (expected: none, or 1 to 1000000)
                    limits.rate           | few     | limits.rate: few (expected: none, or 1 to 1000000)
                    detection.heartbeat   | 6s      | detection.heartbeat: 6s (expected: 20ms to 5s)
                    detection.timeout     | 199ms   | detection.timeout: 199ms (expected: 200ms to 10s)
                    insecure              | maybe   | insecure: maybe (expected: true or false, yes or no
                    http.names            | a:80    | http.names: a:80 (expected: 1 to 100 entries of a host name
                    http.names            | a,,b    | http.names: a,,b (expected: 1 to 100 entries of a host name
                    http.names            | *       | http.names: * (expected: 1 to 100 entries of a host name
                    http.names            | *.*.b   | http.names: *.*.b (expected: 1 to 100 entries of a host name
                    http.names            | a.      | http.names: a. (expected: 1 to 100 entries of a host name
                    http.trustedProxies   | ::ffff:10.0.0.0/8 | http.trustedProxies: ::ffff:10.0.0.0/8 (expected: 1 to 100
                    http.origins          | a.org   | http.origins: a.org (expected: 1 to 100 entries of an origin
                    http.origins          | http://a/ | http.origins: http://a/ (expected: 1 to 100 entries of an origin
                    http.origins          | null    | http.origins: null (expected: 1 to 100 entries of an origin
                    http.origins          | *       | http.origins: * (expected: explicit origins while auth.mode is
                    http.tls.certificate  | a       | http.tls.key:  (expected: a file, as http.tls.certificate and
                    http.tls.key          | a       | http.tls.certificate:  (expected: a file, as http.tls.certificate
                    http.tls.clientCa     | a       | http.tls.certificate:  (expected: a file, as http.tls.certificate
                    cluster.tls.ca        | a       | cluster.tls.certificate:  (expected: a file, as cluster.tls.cer
                    http.tls              | x       | http.tls: x (expected: a known key: name, zone, weight
                    """)
    void with_badValue_isRefusedWithKeyValueAndExpectation(String key, String text, String message) {
        assertThatThrownBy(() -> ParsedOptions.defaults().with(key, text))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageContaining(message);
    }

    @Test
    void dataDir_fromAFileOrAVariable_isThatPath_andEmptyMeansNone() throws IOException {
        Map<String, String> file = Map.of("config", write("data: {dir: /srv/a}").toString());
        ParsedOptions options = ParsedOptions.load(Map.of(), file);

        assertThat(options.dataDir()).contains(Path.of("/srv/a"));
        assertThat(ParsedOptions.load(Map.of("CARABINER_DATA_DIR", "b"), file).dataDir())
                .contains(Path.of("b"));
        assertThat(options).isNotEqualTo(ParsedOptions.defaults());
        assertThat(options.with("data.dir", "").dataDir()).isEmpty();
        assertThat(ParsedOptions.defaults().dataDir()).isEmpty();
    }

    @Test
    void equals_comparesEachField() throws IllegalAccessException {
        ParsedOptions options = ParsedOptions.defaults();

        assertThat(options.with("cluster.serializable", "com.acme")).isNotEqualTo(options);
        assertThat(options.with("cluster.expelAfter", "30s")).isNotEqualTo(options);
        // The text shows the values that are compared, so a forgotten field fails here.
        List<Object> values = new ArrayList<>();
        for (Field field : ParsedOptions.class.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.getType().equals(Settings.class)) {
                field.setAccessible(true);
                values.add(field.get(options));
            }
        }
        assertThat(options).hasToString(values.toString());
    }

    @Test
    void dataDir_thatIsNoPath_asksForADirectory() {
        assertThatThrownBy(() -> ParsedOptions.defaults().with("data.dir", "a\0b"))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("data.dir: ")
                .hasMessageContaining("(expected: the path of a directory)");
    }

    @Test
    void with_oneValue_changesNothingElse() {
        ParsedOptions options = ParsedOptions.defaults().with("locks.shards", "4");

        assertThat(options.locks().shards()).isEqualTo(4);
        assertThat(options.with("locks.shards", "32")).isEqualTo(ParsedOptions.defaults());
    }

    @Test
    void raft_zero_isRefused() {
        assertThatThrownBy(() -> ParsedOptions.defaults().with("cluster.raft", "0"))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("cluster.raft: 0 (expected: ")
                .hasMessageContaining("auto");
    }

    @Test
    void coldStartGrace_withOneVoter_isZeroUnlessSet() {
        ParsedOptions raft = ParsedOptions.defaults().with("cluster.raft", "3");

        assertThat(raft.locks().coldStartGrace()).isEqualTo(Duration.ofSeconds(2));
        assertThatThrownBy(() -> raft.with("locks.coldStartGrace", "999ms"))
                .hasMessage("locks.coldStartGrace: 999ms (expected: 1s to 720h)");
        assertThat(ParsedOptions.defaults()
                        .with("locks.coldStartGrace", "5s")
                        .locks()
                        .coldStartGrace())
                .isEqualTo(Duration.ofSeconds(5));
        assertThat(ParsedOptions.defaults().locks().coldStartGrace()).isZero();
        assertThat(ParsedOptions.defaults()
                        .with("cluster.join", "a,b,c")
                        .locks()
                        .coldStartGrace())
                .isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void httpHost_reachableWithInsecureFlag_isAccepted() {
        ParsedOptions options = ParsedOptions.load(Map.of(), Map.of("http.host", "0.0.0.0", "insecure", "true"));

        assertThat(options.http().isLoopback()).isFalse();
        assertThat(options.insecure()).isTrue();
    }

    @Test
    void httpAddress_ofAGatewayOnAllAddresses_isTheOneThatMembersUse() {
        ParsedOptions own = ParsedOptions.load(
                Map.of(), Map.of("http.host", "10.0.0.7", "cluster.host", "10.0.0.5", "insecure", "true"));

        assertThat(own.httpAddress()).isEqualTo("10.0.0.7");
        assertThat(own.with("http.host", "0.0.0.0").httpAddress()).isEqualTo("10.0.0.5");
        assertThat(own.with("http.host", "::").httpAddress()).isEqualTo("10.0.0.5");
    }

    @Test
    void tls_allFilesNamed_areKeptWithTheirKeys() {
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of(
                        "http.tls.certificate", "/a/web.pem",
                        "http.tls.key", "web.key",
                        "cluster.tls.certificate", "own.pem",
                        "cluster.tls.key", "own.key",
                        "cluster.tls.ca", "ca.pem"));

        assertThat(options.http().tls())
                .contains(new TlsFiles(
                        new PemFile("http.tls.certificate", Path.of("/a/web.pem")),
                        new PemFile("http.tls.key", Path.of("web.key")),
                        Optional.empty()));
        assertThat(options.cluster().tls().orElseThrow().all().stream().map(PemFile::key))
                .containsExactly("cluster.tls.certificate", "cluster.tls.key", "cluster.tls.ca");
    }

    @Test
    void httpNamesAndOrigins_anyCaseAndStandardPorts_areAsBrowsersWriteThem() throws IOException {
        Path file = write("http: {names: [Locks.Example.org, '*.svc'], origins: ['HTTPS://App.example.org:443']}");

        ParsedOptions options = ParsedOptions.load(
                Map.of("CARABINER_HTTP_ORIGINS", "http://localhost:3000, http://a:80,https://[::1]:8443"),
                Map.of("config", file.toString()));

        assertThat(options.http().names()).containsExactly("locks.example.org", "*.svc");
        assertThat(options.http().origins()).containsExactly("http://localhost:3000", "http://a", "https://[::1]:8443");
        assertThat(ParsedOptions.load(Map.of(), Map.of("config", file.toString()))
                        .http()
                        .origins())
                .containsExactly("https://app.example.org");
    }

    @Test
    void httpHost_reachableWithTokens_isAccepted() {
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of("http.host", "0.0.0.0", "auth.mode", "tokens", "auth.tokens", "tokens.yaml"));

        assertThat(options.http().isLoopback()).isFalse();
        assertThat(options.auth().isOpen()).isFalse();
        assertThat(options.auth().tokens()).contains(Path.of("tokens.yaml"));
    }

    @Test
    void auth_jwt_hasWhatATokenMustBeLike() {
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of(
                        "auth.mode", "jwt",
                        "auth.jwt.keys", "issuer.jwks",
                        "auth.jwt.issuer", "https://issuer.example",
                        "auth.jwt.audience", "carabiner",
                        "auth.jwt.algorithms", "ES256, EdDSA",
                        "auth.jwt.leeway", "0s"));

        assertThat(options.auth().jwt())
                .contains(new AuthOptions.Jwt(
                        Path.of("issuer.jwks"),
                        "https://issuer.example",
                        "carabiner",
                        List.of("ES256", "EdDSA"),
                        Duration.ZERO,
                        "scope",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "auth.mode=tokens | auth.tokens:  (expected: the path of a file)",
                "auth.tokens=t.yaml | auth.tokens: t.yaml (expected: nothing, unless auth.mode is tokens)",
                "auth.mode=jwt | auth.jwt.keys:  (expected: the path of a file",
                "auth.mode=jwt auth.jwt.keys=k | auth.jwt.issuer:  (expected: 1 to 512 characters",
                "auth.mode=jwt auth.jwt.keys=k auth.jwt.issuer=i | auth.jwt.audience:  (expected: 1 to 512 characters",
                "auth.jwt.issuer=i | auth.jwt.issuer: i (expected: nothing, unless auth.mode is jwt)",
                "auth.mode=jwt auth.tokens=t.yaml | auth.tokens: t.yaml (expected: nothing, unless",
                "auth.mode=jwt auth.jwt.keys=k auth.jwt.issuer=i auth.jwt.audience=a auth.jwt.leeway=500ms"
                        + " | auth.jwt.leeway: 500ms (expected: whole seconds)",
                "auth.mode=jwt auth.jwt.keys=k auth.jwt.issuer=i auth.jwt.audience=a auth.jwt.algorithms=none"
                        + " | auth.jwt.algorithms: none (expected: one or more of ES256, ES384,",
            })
    void auth_thatContradictsItself_isRefused(String settings, String message) {
        Map<String, String> texts = Arrays.stream(settings.split(" "))
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        assertThatThrownBy(() -> ParsedOptions.defaults().with(texts))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource({"localhost", "LOCALHOST", "127.0.0.1", "127.1.2.3", "::1"})
    void httpHost_loopback_needsNoFlag(String host) {
        assertThat(ParsedOptions.defaults().with("http.host", host).http().isLoopback())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"500ms,500", "30s,30000", "5m,300000", "24h,86400000", "0s,0"})
    void durationText_writtenForm_readsBackTheSame(String text, long millis) {
        assertThat(DurationText.parse(text)).isEqualTo(Duration.ofMillis(millis));
        assertThat(DurationText.format(Duration.ofMillis(millis))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"5", "s", "1.5s", "-1s", "1 s", "1d", "9999999999999s", "''"})
    void durationText_anythingElse_isRefused(String text) {
        assertThatThrownBy(() -> DurationText.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("duration: " + text + " (expected: a number with its unit, such as 500ms, 30s, 5m or 24h)");
    }

    private Path write(String yaml) throws IOException {
        return Files.writeString(folder.resolve("carabiner.yaml"), yaml);
    }
}
