package dev.carabiner.artifacts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import dev.carabiner.build.Programs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs a copy of this project, and then makes its release bundle, signed with a key of the test. */
final class PublishedArtifactsIT {

    @TempDir
    private static Path folder;

    private static String client;
    private static List<MavenRun> builds;
    private static Map<String, byte[]> bundle;

    @BeforeAll
    static void build() throws Exception {
        Platform.assumeShell();
        Programs.require("gpg");
        client = "dev/carabiner/carabiner-client/%1$s/carabiner-client-%1$s".formatted(MavenRun.version());
        Path project = folder.resolve("project");
        for (String part : List.of("pom.xml", ".mvn", "LICENSE", "conf", "docker", "src/main", "src/assembly")) {
            MavenRun.copy(Path.of(part), project.resolve(part));
        }
        Path keys = Files.createDirectory(
                folder.resolve("keys"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        gnupg("gpg", "--batch", "--passphrase", "", "--quick-generate-key", "Test <test@example.org>", "ed25519");
        builds = List.of(
                MavenRun.apart(project, folder.resolve("repository"), "-DskipTests", "install"),
                MavenRun.apart(
                        project,
                        folder.resolve("repository"),
                        "-DskipTests",
                        "-Prelease",
                        "-Drepository.url=https://example.org/carabiner",
                        "-Dgpg.homedir=" + keys));
        bundle =
                entries(Files.readAllBytes(project.resolve("target/carabiner-" + MavenRun.version() + "-central.zip")));
    }

    @AfterAll
    static void stopTheAgentOfTheKey() throws Exception {
        if (Files.exists(folder.resolve("keys"))) {
            gnupg("gpgconf", "--kill", "gpg-agent");
        }
    }

    @Test
    void builds_printNoWarning() {
        assertThat(builds.stream().flatMap(build -> build.output().lines()))
                .noneMatch(line -> line.contains("[WARNING]"));
    }

    @Test
    void install_withoutTests_installsTheSameClientAsTheReleaseHas() {
        Path repository = folder.resolve("repository");

        assertThat(repository.resolve(client + ".jar")).hasBinaryContent(bundled(client + ".jar"));
        assertThat(repository.resolve(client + ".pom")).content().doesNotContain("<dependency>", "${", "example.org");
        assertThat(repository.resolve(client + "-sources.jar")).exists();
    }

    @Test
    void bundle_hasTheClientWithSourcesAndJavadoc_allSigned() throws Exception {
        for (String ending : List.of(".jar", ".pom", "-sources.jar", "-javadoc.jar")) {
            String name = client + ending;
            assertThat(bundle).containsKeys(name, name + ".asc", name + ".md5", name + ".sha1");
            Path signed = Files.write(folder.resolve("signed"), bundled(name));
            Path signature = Files.write(folder.resolve("signature"), bundled(name + ".asc"));
            gnupg("gpg", "--verify", signature.toString(), signed.toString());
        }
        assertThat(new String(bundled(client + ".pom"), ISO_8859_1))
                .contains("<url>https://example.org/carabiner</url>", "<licenses>", "<developers>", "<scm>");
        assertThat(entries(bundled(client + "-sources.jar"))).containsKey("dev/carabiner/client/AsyncClient.java");
        assertThat(entries(bundled(client + "-javadoc.jar")))
                .containsKey("dev/carabiner/client/AsyncClient.html")
                .doesNotContainKey("dev/carabiner/Carabiner.html");
    }

    @Test
    void bundle_namesNoFolderOfItsBuilder() throws IOException {
        assertThat(bundle.keySet()).anyMatch(name -> name.endsWith("-cyclonedx.xml"));
        assertNoLocalPath(bundle);
    }

    private static byte[] bundled(String name) {
        return Objects.requireNonNull(bundle.get(name), name);
    }

    private static void assertNoLocalPath(Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            if (file.getKey().endsWith(".jar")) {
                assertNoLocalPath(entries(file.getValue()));
            } else {
                assertThat(new String(file.getValue(), ISO_8859_1).contains(folder.toString()))
                        .as("%s has a local path", file.getKey())
                        .isFalse();
            }
        }
    }

    private static Map<String, byte[]> entries(byte[] zip) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return entries;
    }

    private static void gnupg(String program, String... arguments) throws IOException, InterruptedException {
        Stream<String> start =
                Stream.of(program, "--homedir", folder.resolve("keys").toString());
        ProgramRun run = ProgramRun.of(
                "", Map.of(), Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
        assertThat(run.status()).as(run.output()).isZero();
    }
}
