package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the shell commands of a page, one after the other in one shell, as a reader would. Three
 * members of this test stand for those that the reader starts in three terminals. Only port numbers
 * are changed.
 */
@ExtendWith(SharedMembers.class)
final class ShellBlocksIT {
    /** Commands that build the project, that a reader runs in other terminals, or that need other hosts. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "\\b(?:mvn|docker) |node --raft 3|@jvm\\.flags|/(?:etc|opt)/carabiner|carabiner init |admin\\.env");

    private static final Pattern ERROR_CODE = Pattern.compile("\"code\":\"(\\w+)\"");

    /** The errors that the comments beside a page's commands announce. */
    private static final Map<String, List<String>> ANNOUNCED_ERRORS =
            Map.of("getting-started", List.of("held"), "security", List.of("unauthenticated", "forbidden"));

    /** What differs between runs: fencing tokens, waits, names of members, and hashes of access tokens. */
    private static final Pattern VARYING =
            Pattern.compile("\\b\\d{16}\\b|(?<=\"waited\":)\\d+|node-\\d|(?<=sha256:)\\w+");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"README", "getting-started", "http", "cli", "ring", "security"})
    void commands_doWhatThePageSays(String name, ThreeMembers members) throws Exception {
        Platform.assumePosix("bash and symbolic links");
        Programs.require("curl");
        Page page = Page.named(name);
        List<String> blocks = page.blocks("sh").stream()
                .filter(block -> !ELSEWHERE.matcher(block).find())
                .toList();

        String output =
                run(blocks.stream().map(ShellBlocksIT::awaitingServer).collect(Collectors.joining("\n")), members);

        assertThat(output).isNotBlank();
        assertThat(ERROR_CODE.matcher(output).results().map(found -> found.group(1)))
                .as(output)
                .containsExactlyElementsOf(ANNOUNCED_ERRORS.getOrDefault(name, List.of()));
        assertThat(blocks.stream().flatMap(block -> page.outputOf(block).lines()))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(output).containsPattern(inAnyRun(line)));
    }

    @ParameterizedTest
    @CsvSource({"java, FirstLock", "async, AsyncBilling"})
    void firstProgram_printsWhatThePageSays(String name, String type, ThreeMembers members) throws Exception {
        Platform.assumePosix("bash and symbolic links");
        Page page = Page.named(name);
        String command = "java -cp target/carabiner.jar " + type + ".java ws://localhost:8080";
        assertThat(page.prose()).contains(command);
        String program = page.blocks("java").get(0).replace("orders/42", name + "-page/42");
        Files.writeString(directory.resolve(type + ".java"), program);

        assertThat(run(command, members)).containsPattern("(?m)^billing with token \\d+$");
    }

    private static String inAnyRun(String line) {
        return Stream.of(VARYING.split(line, -1)).map(Pattern::quote).collect(Collectors.joining("[\\w.:-]+"));
    }

    /** A reader waits until a server that a block leaves running is ready. */
    private static String awaitingServer(String block) {
        return block.endsWith("&\n") ? block + "until curl -sf localhost:8090/health/ready; do sleep 0.2; done" : block;
    }

    private String run(String commands, ThreeMembers members) throws IOException, InterruptedException {
        Programs.require("bash");
        Files.createSymbolicLink(directory.resolve("target"), Path.of("target").toAbsolutePath());
        Path output = directory.resolve("output");
        String script = "trap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n" + withFreePorts(commands, members);
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().keySet().removeIf(variable -> variable.startsWith("CARABINER_"));
        shell.environment().put("CARABINER_URL", members.member(0).http());
        shell.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());
        shell.environment().put("PATH", directory.resolve("target") + ":" + System.getenv("PATH"));
        shell.environment()
                .put(
                        "JAVA_TOOL_OPTIONS",
                        Stream.concat(TestJvm.tuning().stream(), TestJvm.archiveFlags().stream())
                                .map(flag -> "'" + flag + "'")
                                .collect(Collectors.joining(" ")));
        Process process = shell.start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
            String text = Files.readString(output);
            assertThat(process.exitValue()).as(text).isZero();
            return text;
        } finally {
            process.destroy();
        }
    }

    private static String withFreePorts(String commands, ThreeMembers members) {
        String own = Integer.toString(TestCluster.freePorts(1).iterator().next());
        String changed = commands.replace("8090", own);
        for (int i = 0; i < 3; i++) {
            String address = members.member(i).http().replace("http://", "");
            changed = changed.replace("localhost:808" + i, address);
        }
        return changed;
    }
}
