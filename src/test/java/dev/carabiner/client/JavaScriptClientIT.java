package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ThreeMembers;
import dev.carabiner.ThreeWithVictim;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.RawPeer;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JavaScript client. */
final class JavaScriptClientIT {
    private static final int SECONDS = 60;

    @Test
    void client_withMembersPlayedByTests_followsTheRules() throws Exception {
        Process tests = JavaScript.start("--test", "--test-reporter=tap");
        try (BufferedReader lines = tests.inputReader()) {
            List<String> output = lines.lines().toList();

            assertThat(tests.waitFor(SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(tests.exitValue()).as(String.join("\n", output)).isZero();
            assertThat(output).contains("# fail 0").doesNotContain("# pass 0");
        } finally {
            tests.destroyForcibly();
        }
    }

    @Test
    void package_installedFromThePackedFile_worksInCommonJs() throws Exception {
        Platform.assumeShell();
        Programs.require("npm");
        Programs.require(Files.isDirectory(Path.of(".ci/node_modules/jest")), "Jest in .ci/node_modules");

        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            assertPasses(JavaScript.start("packed.js", cluster.urls().get(0)));
        }
        assertThat(Path.of("src/main/js/LICENSE")).hasSameTextualContentAs(Path.of("LICENSE"));
    }

    @Test
    void types_underStrictTypeScript_acceptTheSamplesAndRefuseWrongUses() throws Exception {
        Programs.require(Files.isDirectory(Path.of(".ci/node_modules/typescript")), "TypeScript in .ci/node_modules");

        assertPasses(JavaScript.start("types/check.js"));
    }

    @Test
    void pages_thatNameThePackage_sayHowToGetIt() throws Exception {
        JsonObject manifest = new JsonObject(Files.readString(Path.of("src/main/js/package.json")));
        String name = manifest.getString("name");
        List<String> naming = new ArrayList<>();
        try (Stream<Path> manual = Files.list(Path.of("src/site/markdown"))) {
            for (Path page : Stream.concat(manual, Stream.of(Path.of("README.md"), Path.of("src/main/js/README.md")))
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()) {
                Optional.of(Files.readString(page))
                        // The Maven artifact has the same name, but is neither imported by it nor installed with npm.
                        .filter(text -> text.contains("'" + name + "'") || text.contains("npm install"))
                        .ifPresent(naming::add);
            }
        }

        assertThat(naming)
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "not published",
                                "npm pack src/main/js",
                                name + "-" + manifest.getString("version") + ".tgz")
                        .doesNotContain("npm install " + name));
    }

    @Test
    void setsHoldsDowngradesWebLocksAndTheServedFile_withARealMember_work() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            String url = cluster.urls().get(0);
            for (String program : List.of("weblocks.js", "real.js", "served.js")) {
                assertPasses(JavaScript.start(program, url));
            }
        }
    }

    @Test
    void client_besideASecondClusterOfItsName_keepsToItsOwnAndFollowsItsRestart() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jar = Path.of("target/carabiner.jar").toAbsolutePath().toString();

        assertPasses(JavaScript.start("two-clusters.js", java, jar));
    }

    private static void assertPasses(Process program) throws Exception {
        try (BufferedReader lines = program.inputReader()) {
            List<String> output = lines.lines().toList();

            assertThat(program.waitFor()).as(String.join("\n", output)).isZero();
            assertThat(output).contains("passed");
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void clients_whoseMemberLeaves_goOnWithTheOthers() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start()) {
            JsonObject seen = contend(cluster.urls(), () -> cluster.stop(cluster.member(0)));

            assertThat(seen.getJsonObject("states").getInteger("connecting"))
                    .as("a client has gone on over another member")
                    .isPositive();
        }
    }

    /** @param end what follows the standstill: the member is killed, or goes on */
    @ParameterizedTest
    @ValueSource(strings = {"KILL", "CONT"})
    void clients_whoseMemberStandsStill_goOnWithTheOthers(String end, @TempDir Path folder) throws Exception {
        try (ThreeWithVictim cluster = ThreeWithVictim.start(folder, "")) {
            JsonObject seen = contend(cluster.urls(), () -> {
                cluster.victim().signal("STOP");
                TimeUnit.SECONDS.sleep(6); // Longer than the clients bear with a silent member.
                cluster.victim().signal(end);
                if (end.equals("CONT")) {
                    int port = URI.create(cluster.victimUrl()).getPort();
                    TestCluster.awaitUntil("the member serves again", () -> isReady(port));
                }
            });

            assertThat(seen.getJsonObject("states").getInteger("connecting")).isPositive();
        }
    }

    private static boolean isReady(int port) {
        try {
            return RawPeer.request(port, "GET", "/health/ready").status() == 200;
        } catch (IOException busy) {
            return false;
        }
    }

    /** What happens to the members while clients contend. */
    private interface Trouble {
        void happen() throws Exception;
    }

    /** Lets clients contend for a lock, and returns what they have seen. */
    private static JsonObject contend(List<String> urls, Trouble trouble) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("contend.js"));
        arguments.addAll(urls);
        Process clients = JavaScript.start(arguments.toArray(String[]::new));
        try (BufferedReader lines = clients.inputReader()) {
            String line = lines.readLine();
            while (line != null && !line.equals("contending")) {
                line = lines.readLine();
            }
            assertThat(line).isEqualTo("contending");
            trouble.happen();
            clients.getOutputStream().close();

            JsonObject seen = new JsonObject(lines.lines()
                    .filter(text -> text.startsWith("{"))
                    .findFirst()
                    .orElseThrow());
            assertThat(seen.getJsonArray("failures")).isEmpty();
            assertThat(seen.getInteger("overlaps")).isZero();
            assertThat(seen.getInteger("disorders")).isZero();
            return seen;
        } finally {
            clients.destroyForcibly();
        }
    }
}
