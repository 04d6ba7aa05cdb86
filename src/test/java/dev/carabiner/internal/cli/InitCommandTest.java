package dev.carabiner.internal.cli;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.carabiner.Platform;
import dev.carabiner.TestAuthority;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.tls.PeerCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each certificate costs a start of keytool, so every test works on a copy of one first run. */
@Tag("heavy")
class InitCommandTest {
    private static final String FIRST_RUN =
            "a=10.0.0.1 b=db.example.org c=fd00::3 --http-name *.locks.example.org --data-dir /srv/{name}";

    @TempDir
    private static Path shared;

    private static CommandRun first = new CommandRun(-1, List.of(), List.of());

    @TempDir
    private Path temporary;

    private Path root = Path.of("");
    private Map<String, String> before = Map.of();

    @BeforeAll
    static void runFirst() {
        Platform.assumePosix("file modes");
        first = init(shared.resolve("shop"), FIRST_RUN);
        assertThat(first.err()).isEmpty();
        assertThat(first.status()).isZero();
    }

    @BeforeEach
    void copy() throws IOException {
        root = temporary.resolve("shop");
        for (Path path : walk(shared.resolve("shop"))) {
            Files.copy(path, temporary.resolve(shared.relativize(path)), COPY_ATTRIBUTES);
        }
        before = contents();
    }

    @Test
    void firstRun_writesFilesThatOnlyTheOwnerReads() throws IOException {
        assertThat(before.keySet())
                .hasSize(21)
                .contains("admin.env", "ca-key.pem", "ca.pem", "init.json", "tokens.yaml")
                .containsAll(filesOf("a"));
        for (Path path : walk(shared.resolve("shop"))) {
            String mode = path.endsWith("shop/ca.pem") ? "rw-r--r--" : "rw-------";
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .as(path.toString())
                    .isEqualTo(Files.isDirectory(path) ? "rwx------" : mode);
        }
    }

    @Test
    void firstRun_printsTheStepsAndTheOpenPort_butNoSecret() throws IOException {
        String token = Files.readString(root.resolve("admin.env"))
                .replaceAll("(?s).*CREDENTIAL=", "")
                .strip();

        assertThat(String.join("\n", first.out()))
                .contains("c/member.pem", "expire on", "\n1. ", "install -d -o carabiner -m 700 /srv/NAME", "\n2. ")
                .contains("systemctl enable", "\n3. ", "admin.env && carabiner cluster", "5801 has no encryption")
                .doesNotContain(token, "PRIVATE", "Copy each changed");
        assertThat(before).allSatisfy((file, text) -> {
            assertThat(text.contains(token)).as(file).isEqualTo(file.equals("admin.env"));
            assertThat(text.contains("PRIVATE KEY")).as(file).isEqualTo(file.matches("ca-key.pem|./member.pem"));
        });
    }

    @ParameterizedTest
    @CsvSource({"a,10.0.0.1,10.0.0.1", "b,db.example.org,db.example.org", "c,fd00::3,fd00:0:0:0:0:0:0:3"})
    void firstRun_givesEachHostSafeSettingsAndACertificate(String name, String host, String certified)
            throws Exception {
        ParsedOptions settings = settings(name);

        assertThat(settings.cluster().name()).isEqualTo("shop");
        assertThat(settings.cluster().host()).isEqualTo(host);
        assertThat(settings.cluster().join()).hasToString("[10.0.0.1:5901, db.example.org:5901, [fd00::3]:5901]");
        assertThat(settings.cluster().tls()).isPresent();
        assertThat(settings.http().tls()).isPresent();
        assertThat(settings.auth().isOpen()).isFalse();
        assertThat(settings.dataDir()).hasValue(Path.of("/srv", name));
        assertThat(names(name)).containsExactly(name, certified, "*.locks.example.org");
        assertThat(member(name).ends()).isCloseTo(Instant.now().plus(Duration.ofDays(730)), within(1, ChronoUnit.DAYS));
    }

    @Test
    void secondRun_withTheSameArguments_changesNothing() throws IOException {
        assertThat(init(root, FIRST_RUN).out())
                .asString()
                .contains("Nothing to write", "no fixed IP address: [db.example.org]");
        assertThat(changed()).isEmpty();
    }

    @Test
    void secondRun_afterEdits_keepsThemAndRefreshesTheTokens() throws IOException {
        edit("a/carabiner.yaml", "auth:", "zone: east\nauth:");
        edit("a/carabiner.service", "-Xmx1g", "-Xmx2g");
        var _ = CommandRun.of(Map.of(), "token", "billing", "--scope", "lock:write", "--file", root + "/tokens.yaml");
        before = contents();

        assertThat(init(root, "").out()).anyMatch(line -> line.contains("Copy each changed"));

        assertThat(changed()).containsExactly("a/tokens.yaml", "b/tokens.yaml", "c/tokens.yaml");
        assertThat(root.resolve("c/tokens.yaml")).content().contains("billing", "admin");
    }

    @Test
    void secondRun_withoutAdminVariables_addsAToken() throws IOException {
        Files.delete(root.resolve("admin.env"));

        assertThat(init(root, "").status()).isZero();

        assertThat(changed())
                .containsExactly("a/tokens.yaml", "admin.env", "b/tokens.yaml", "c/tokens.yaml", "tokens.yaml");
        assertThat(root.resolve("a/tokens.yaml")).content().startsWith(before.get("tokens.yaml"));
    }

    @Test
    void newHost_getsTheFirstRunsFlagsAndJoin_andChangesNoOtherHost() throws Exception {
        assertThat(init(root, "d=10.0.0.4").status()).isZero();

        assertThat(changed()).containsAll(filesOf("d")).contains("init.json").hasSize(6);
        assertThat(settings("d").cluster().join())
                .isEqualTo(settings("a").cluster().join());
        assertThat(settings("d").dataDir()).hasValue(Path.of("/srv/d"));
        assertThat(names("d")).containsExactly("d", "10.0.0.4", "*.locks.example.org");
    }

    @Test
    void newHost_thatRunsFromItsFolder_isNotCopied() throws Exception {
        CommandRun run = init(root, "4=127.0.0.4 --install-dir " + root + "/{name}");

        assertThat(run.out()).contains("     carabiner node --config " + root + "/4/carabiner.yaml");
        assertThat(settings("4").cluster().tls().orElseThrow().read().isSameAs(member("4")))
                .isTrue();
    }

    @Test
    void renew_replacesOnlyCertificates_forTheNamesInTheSettings_withinTheLifeOfTheCa() throws Exception {
        List<String> namesOfC = names("c");
        edit("a/carabiner.yaml", "*.locks.example.org", "new.example.org");
        before = contents();

        assertThat(init(root, "--renew --days 3650").status()).isZero();

        assertThat(changed()).containsExactly("a/member.pem", "b/member.pem", "c/member.pem");
        assertThat(names("a")).containsExactly("a", "10.0.0.1", "new.example.org");
        assertThat(names("c")).isEqualTo(namesOfC);
        Instant end = certificate("ca.pem").getNotAfter().toInstant();
        assertThat(member("c").ends()).isBetween(end.minus(Duration.ofDays(2)), end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new  | a=10.0.0.1 b=10.0.0.2              | HOST: 2 given (expected: 3 to 100
            new  | --renew                            | HOST: 0 given
            new  | a=h b=i c=10.0.0.256               | HOST: 10.0.0.256 (expected:
            new  | a=h b=i ../c=j                     | NAME: ../c (expected:
            new  | a=h b=i A=j                        | HOST: A=j (expected: another name and another address than a=h
            new  | a=fd00::1 b=i c=fd00:0::1          | than a=fd00::1
            new  | a=h b=i ca.pem=j                   | NAME: ca.pem (expected:
            new  | h i j --days 0                     | --days: 0 (expected: 1 to 3650)
            new  | h i j --http-name x:443            | --http-name: x:443 (expected:
            new  | h i j --data-dir /srv/{nmae}       | --data-dir: /srv/{nmae} (expected:
            new  | h i j --install-dir /$HOME         | --install-dir: /$HOME (expected:
            my x | h i j                              | --cluster: my x (expected:
            .    | h i j                              | (expected: a new or empty folder
            shop/ca.pem | h i j                       | (expected: a new or empty folder
            shop | d=10.0.0.1                         | than a=10.0.0.1
            shop | --remove a                         | (expected: at least 3 voters
            shop | a=10.0.0.8 b=10.0.0.9              | change one host at a time
            shop | --remove x                         | --remove: x (expected:
            shop | d=10.0.0.4 --cluster other         | --cluster: other (expected: shop
            shop | --http-name lb                     | (expected: --renew or a new host too
            """)
    void mistake_isRefusedBeforeAnythingIsWritten(String folder, String arguments, String complaint)
            throws IOException {
        assertRefused(temporary.resolve(folder), arguments, complaint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ca-key.pem       |          | ca-key.pem: missing (expected:
            ca-key.pem       | garbage  | ca-key.pem (expected: PEM
            tokens.yaml      |          | tokens.yaml: missing (expected:
            tokens.yaml      | tokens:x | tokens.yaml: line 1
            other-members.txt | app.test | app.test (expected: one IP address
            init.json        | {}       | init.json (expected:
            b/carabiner.yaml | nme: b   | nme: b (expected: a known key
            d/notes.txt      | mine     | NAME: d (expected: a name that nothing else has
            """)
    void damagedFolder_isRefusedBeforeAnythingIsWritten(String file, @Nullable String content, String complaint)
            throws IOException {
        if (content == null) {
            Files.delete(root.resolve(file));
        } else {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), content);
        }

        assertRefused(root, "d=10.0.0.4", complaint);
    }

    @Test
    void newAddress_reachesEveryFile_keepsEdits_andAllowsAFirewall() throws Exception {
        edit("a/carabiner.yaml", "port: 5801", "port: 5802");
        edit(
                "a/carabiner.yaml",
                "[\"10.0.0.1:5901\",\"db.example.org:5901\",\"[fd00::3]:5901\"]",
                "\n  - 10.0.0.1\n  - db.example.org\n  - '[fd00:0::3]' # mine");
        edit("a/carabiner.yaml", "\n", "\r\n");
        edit("admin.env", "\n", "\r\n");
        Files.writeString(root.resolve("other-members.txt"), "\ufeff10.1.0.0/24 # shop\r\n");

        assertThat(init(root, "b=10.0.0.2").out())
                .asString()
                .containsSubsequence(
                        "useradd",
                        "every client",
                        "https://10.0.0.2:8080",
                        "Drain b=db.example.org",
                        "one failure fewer",
                        "stays valid",
                        "Load the new rules on a, c",
                        "Start the member",
                        "Restart a, c");

        assertThat(contents().values()).noneMatch(text -> text.contains("db.example.org"));
        assertThat(names("b")).contains("10.0.0.2");
        assertThat(root.resolve("a/carabiner.yaml")).content().contains("\"10.0.0.2:5901\"] # mine\r\n");
        assertThat(root.resolve("admin.env"))
                .content()
                .contains("https://10.0.0.2:8080")
                .doesNotContain("\r");
        assertThat(root.resolve("a/carabiner.nft"))
                .content()
                .contains("5701, 5802, 5901", "ip saddr 10.0.0.2", "ip6 saddr fd00::3", "10.1.0.0/24");
        assertThat(init(root, "").out()).singleElement().asString().endsWith("is complete.");

        edit("c/carabiner.nft", "drop", "reject");
        assertThat(init(root, "d=d.example.org").out()).asString().contains("c/carabiner.nft, which you have edited");
        assertThat(root.resolve("a/carabiner.nft"))
                .content()
                .contains("delete table")
                .doesNotContain("drop");
    }

    @Test
    void replacement_startsTheNewHostAndUpdatesClientsBeforeTheDrain_andNamesTheEarliestExpiry() throws Exception {
        String expiry = init(root, "b=10.0.0.2 --days 60").out().stream()
                .filter(line -> line.contains("expire on"))
                .findFirst()
                .orElseThrow();

        assertThat(init(root, "d=10.0.0.4 --remove a").out())
                .asString()
                .containsSubsequence(
                        expiry,
                        "useradd",
                        "ip saddr 10.0.0.4 accept",
                        "ip saddr 10.0.0.1 accept",
                        "Start the member",
                        "Prometheus",
                        "https://10.0.0.4:8080",
                        "Drain a=10.0.0.1",
                        "Load the new rules on b, c, d",
                        "Restart b, c")
                .doesNotContain("https://10.0.0.1", "one failure fewer");
    }

    @Test
    void otherMember_withTheMaskOfItsNetwork_isPointedOut() throws Exception {
        Files.writeString(
                root.resolve("other-members.txt"), "10.1.0.7/24\nfd01::7/64\n10.2.1.0/24\n10.3.0.7/32\n10.4.0.7\n");

        assertThat(init(root, "").out())
                .filteredOn(line -> line.contains("admits its whole network"))
                .hasSize(2)
                .asString()
                .contains("10.1.0.7/24", "fd01::7/64");
    }

    @Test
    void remove_withANewHost_keepsThreeEntries_andPassesOnSharedEdits() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            edit(name + "/carabiner.yaml", "  port: 8080", "  port: 8443\n  origins: [https://shop.example.org]");
            edit(name + "/carabiner.yaml", "auth:", "zone: " + name + "\nauth:");
            edit(name + "/carabiner.service", "-Xmx1g", "-Xmx2g");
        }

        assertThat(init(root, "d=10.0.0.4 --remove b").out())
                .asString()
                .contains("d has not got your edit of zone", "-Xmx2g");

        assertThat(root.resolve("b")).doesNotExist();
        assertThat(settings("d").http().origins()).containsExactly("https://shop.example.org");
        assertThat(settings("d").cluster().join())
                .isEqualTo(settings("a").cluster().join())
                .hasToString("[10.0.0.1:5901, [fd00::3]:5901, 10.0.0.4:5901]");
        assertThat(root.resolve("admin.env"))
                .content()
                .contains("10.0.0.4:8443")
                .doesNotContain("db.example.org");
    }

    @Test
    void newHost_besideUnitsWithoutCompilerFlags_seesNoEditInThem() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            Path unit = root.resolve(name + "/carabiner.service");
            Files.writeString(unit, Files.readString(unit).replaceFirst("java .* -Xmx1g", "java -Xmx1g"));
        }

        assertThat(init(root, "d=10.0.0.4").out())
                .asString()
                .contains("d/carabiner.service")
                .doesNotContain("lacks this line");
    }

    @Test
    void folder_thatIsRenamedOrDeleted_isNamed() throws IOException {
        Files.move(root.resolve("a"), root.resolve("first"));
        CommandRun renamed = init(root, "");
        assertThat(renamed.status()).isOne();
        assertThat(renamed.out()).asString().contains("/first", "Not complete: skipped a=10.0.0.1");

        Files.move(root.resolve("first"), temporary.resolve("elsewhere"));
        assertThat(init(root, "d=10.0.0.4").out()).asString().contains("--remove a");
        assertThat(init(root, "--remove a").status()).isZero();
        assertThat(contents().values()).noneMatch(text -> text.contains("10.0.0.1"));
    }

    @Test
    void renew_withAnHttpName_addsIt_andNamesTheEndOfTheCa() throws Exception {
        assertThat(init(root, "--renew --http-name lb --days 3650").out())
                .asString()
                .contains("Replace the CA")
                .doesNotContain("--renew");

        assertThat(names("c")).contains("lb", "*.locks.example.org");
        assertThat(settings("c").http().names()).contains("lb");
    }

    @Test
    void unit_ofAnOlderFolder_isHardened_andSeesItsDirectoryInAHome() throws IOException {
        edit("init.json", "\"hosts\"", "\"unknown\"");
        edit("a/carabiner.service", "ProtectClock=yes\n", "");
        edit("a/carabiner.service", "UMask=0077", "UMask=0027");
        edit("a/carabiner.yaml", "/srv/a", "/home/me/a");

        assertThat(init(root, "").status()).isZero();

        assertThat(root.resolve("a/carabiner.service"))
                .content()
                .containsSubsequence(
                        "ProtectHome=tmpfs",
                        "ProtectClock=yes",
                        "ReadWritePaths=/home/me/a",
                        "BindPaths=/home/me/a",
                        "[Install]")
                .doesNotContain("UMask=0077");
    }

    @Test
    void keyOfAnotherCa_isRefused() throws IOException {
        TestAuthority.named("other").into(root, "ca.pem");

        assertRefused(root, "--renew", "ca-key.pem: another CA");
    }

    private void assertRefused(Path folder, String arguments, String complaint) throws IOException {
        List<Path> paths = walk(temporary);
        before = contents();

        CommandRun run = init(folder, arguments);

        assertThat(run.err()).singleElement().asString().contains(complaint);
        assertThat(run.status()).isEqualTo(64);
        assertThat(walk(temporary)).isEqualTo(paths);
        assertThat(changed()).isEmpty();
    }

    private static CommandRun init(Path folder, String arguments) {
        Stream<String> words = Stream.of(arguments.split(" ")).filter(word -> !word.isEmpty());
        return CommandRun.of(
                Map.of(),
                Stream.concat(Stream.of("init", folder.toString()), words).toArray(String[]::new));
    }

    private static List<String> filesOf(String name) {
        return Stream.of("ca.pem", "carabiner.service", "carabiner.yaml", "member.pem", "tokens.yaml")
                .map(file -> name + "/" + file)
                .toList();
    }

    private ParsedOptions settings(String name) {
        return ParsedOptions.load(Map.of(), Map.of("config", root + "/" + name + "/carabiner.yaml"));
    }

    /** Returns the identity of a member, after the checks that its peers make. */
    private TlsIdentity member(String name) {
        PemFile own = new PemFile("own", root.resolve(name + "/member.pem"));
        TlsIdentity identity =
                new TlsFiles(own, own, Optional.of(new PemFile("ca", root.resolve(name + "/ca.pem")))).read();
        identity.requirePeer();
        assertThat(PeerCertificates.acceptedBy(identity)
                        .admitting(settings(name).cluster().tlsNames())
                        .refusalOfOwn(name, identity))
                .isEmpty();
        return identity;
    }

    private List<String> names(String name) throws Exception {
        var _ = member(name);
        return certificate(name + "/member.pem").getSubjectAlternativeNames().stream()
                .map(entry -> (String) entry.get(1))
                .toList();
    }

    private X509Certificate certificate(String file) throws Exception {
        try (InputStream in = Files.newInputStream(root.resolve(file))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private void edit(String file, String old, String text) throws IOException {
        Files.writeString(
                root.resolve(file), Files.readString(root.resolve(file)).replace(old, text));
    }

    private List<String> changed() throws IOException {
        return contents().entrySet().stream()
                .filter(file -> !file.getValue().equals(before.get(file.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        for (Path path : walk(root)) {
            if (Files.isRegularFile(path)) {
                contents.put(root.relativize(path).toString(), Files.readString(path));
            }
        }
        return contents;
    }

    private static List<Path> walk(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.sorted().toList();
        }
    }
}
