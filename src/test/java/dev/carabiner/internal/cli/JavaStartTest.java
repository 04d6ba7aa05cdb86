package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import dev.carabiner.build.Programs;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Starts a real Java as the script {@code carabiner} and the image do, with a jar that prints one word. */
final class JavaStartTest {
    private static final ProgramRun WORKS = new ProgramRun(0, "data\n");
    private static final String LOCK = "app/carabiner lock";
    private static final int CLASS_VERSION_OFFSET = 7;

    /** Locks Java's file of statistics for this process id, as a container with the same /tmp would. */
    private static final String LOCKED_STATISTICS = """
            file=/tmp/hsperfdata_$(id -un)/$$
            mkdir -p -m 755 "${file%/*}"
            exec 9> "$file"
            flock 9
            echo "$file" > statistics
            """;

    private Path root;

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            System.out.println("data");
        }
    }

    @BeforeEach
    void install(@TempDir Path temporary) throws IOException {
        Platform.assumeShell();
        root = temporary.toRealPath();
        Path script = Files.createDirectory(root.resolve("app")).resolve("carabiner");
        assertThat(Files.copy(Path.of("src/main/sh/carabiner"), script).toFile().setExecutable(true))
                .isTrue();
        writeJar(programClass());
    }

    @Test
    @Tag("slow")
    void output_whileTheFileOfStatisticsIsLocked_hasOnlyTheResult() throws Exception {
        Platform.assumeLinux("the lock on Java's file of statistics");
        assumeTrue(Programs.find("flock").isPresent(), "needs flock on the PATH");

        for (String start : new String[] {LOCK, entryPoint()}) {
            ProgramRun run = run(LOCKED_STATISTICS + "exec " + start + " 2> /dev/null");
            Files.deleteIfExists(
                    Path.of(Files.readString(root.resolve("statistics")).strip()));

            assertThat(run).as(start).isEqualTo(WORKS);
        }
    }

    @Test
    void output_whileJavaPrintsBesideItsLog_hasOnlyTheResult() throws Exception {
        for (String start : new String[] {LOCK, entryPoint()}) {
            assertThat(run("JAVA_TOOL_OPTIONS=-XX:+PrintFlagsFinal " + start + " 2> /dev/null"))
                    .as(start)
                    .isEqualTo(WORKS);
        }
    }

    @Test
    void lock_withTheArchiveOfAnotherJar_saysNothing() throws Exception {
        assertThat(run("JAVA_OPTS=-XX:ArchiveClassesAtExit=app/carabiner.jsa app/carabiner demo")
                        .output())
                .contains("data");

        assertThat(run("touch -t 200101010000 app/carabiner.jar; " + LOCK)).isEqualTo(WORKS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_OPTS=$(printf '%s\\r\\n%s\\r' -Xmx64m -Xss1m)",
                "JAVA_OPTS=$(printf '\\r')",
                "JAVA_HOME=$(printf '%s\\r' \"$JAVA_HOME\")",
                "echo -Xmx64m > flags; JAVA_OPTS=@flags"
            })
    void lock_withCarriageReturnsOrARelativePath_works(String variables) throws Exception {
        assertThat(run(variables + " " + LOCK)).isEqualTo(WORKS);
    }

    @Test
    void lock_withAJavaThatIsTooOld_isNotTakenForABusyLock() throws Exception {
        byte[] program = programClass();
        program[CLASS_VERSION_OFFSET] = Byte.MAX_VALUE;
        writeJar(program);

        assertNotStarted(run(LOCK), "UnsupportedClassVersionError", "(expected: Java 25 or later");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA_OPTS=-Xmx1gb app/carabiner lock             | -Xmx1gb
            JAVA_TOOL_OPTIONS=-Xmx1k app/carabiner lock      | Too small maximum heap
            echo > app/carabiner.jar; app/carabiner lock     | corrupt jarfile
            mv app a:b; a:b/carabiner lock                   | a:b (expected: a path with no colon
            mv app a!; a!/carabiner lock                     | a! (expected: a path with no colon
            """)
    void lock_whereJavaCannotStart_isNotTakenForABusyLock(String commands, String cause) throws Exception {
        assertNotStarted(run(commands), cause);
    }

    @Test
    void lock_inAFolderThatTheLocaleCannotName_saysWhatToSet() throws Exception {
        Platform.assumeLinux("file names in the encoding of the locale");
        // The shell names the folder, and moves it back: this JVM may be in such a locale itself.
        String call = """
                name=$(printf 'b\\303\\274ro'); mv app "$name"; trap 'mv "$name" app' EXIT
                LC_ALL=%s "$name/carabiner" lock
                """;

        assertNotStarted(run(call.formatted("C")), "carabiner: locale: C (expected: ", "set LC_ALL=C.UTF-8");
        assertThat(run(call.formatted("C.UTF-8"))).isEqualTo(WORKS);
    }

    /** A missing library stands in for missing threads or memory, which are errors too. */
    @Test
    void lock_withAnErrorDuringItsOwnStart_isNotTakenForABusyLock() throws Exception {
        assertNotStarted(run(lockWithoutVertx()), "carabiner: not started: java.lang.NoClassDefFoundError");
    }

    @ParameterizedTest
    @CsvSource({
        "-Dunrelated, MaxHeapSize, 536870912",
        "-Dunrelated, ExitOnOutOfMemoryError, true",
        "-XX:MaxRAMPercentage=75, MaxHeapSize, 805306368",
        "-XX:-ExitOnOutOfMemoryError, ExitOnOutOfMemoryError, false"
    })
    void entryPoint_hasDefaults_thatTheUsersFlagsOverride(String given, String flag, String value) throws Exception {
        ProgramRun run = run("JAVA_TOOL_OPTIONS='-XX:MaxRAM=1g -XX:+PrintFlagsFinal " + given + "' " + entryPoint());

        assertThat(run.output().lines().filter(line -> line.contains(" " + flag + " ")))
                .singleElement()
                .asString()
                .contains("= " + value + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "-Dunrelated, Tier4InvocationThreshold, 100000",
        "-Dunrelated, Tier4CompileThreshold, 300000",
        "-Dunrelated, Tier4MinInvocationThreshold, 12000",
        "-Dunrelated, Tier4BackEdgeThreshold, 800000",
        "-XX:Tier4CompileThreshold=20000, Tier4CompileThreshold, 20000"
    })
    void node_delaysTheOptimizingCompiler_unlessTheUserChooses(String given, String flag, int value) throws Exception {
        for (String start : new String[] {"app/carabiner", entryPoint()}) {
            ProgramRun run = run("JAVA_TOOL_OPTIONS='-XX:+PrintFlagsFinal " + given + "' " + start + " node");

            assertThat(run.output()).as(start).containsPattern(" " + flag + " += " + value + " ");
        }
    }

    private static void assertNotStarted(ProgramRun run, String... causes) {
        assertThat(run.status()).as(run.output()).isEqualTo(127);
        assertThat(run.output()).contains(causes);
    }

    /** Returns the image's call of Java, with the files of this test. */
    private String entryPoint() throws IOException {
        // Only the image has its archive of classes, and Java reports a missing one.
        String defaults = Files.readString(Path.of("docker/jvm.defaults")).replaceAll("SharedArchiveFile=.*", "");
        Files.writeString(root.resolve("app/jvm.defaults"), defaults);
        String words = Files.readString(Path.of("docker/Dockerfile")).replaceAll("(?s).*\nENTRYPOINT (.*?]).*", "$1");
        return new JsonArray(words.replace("\\\n", ""))
                .stream()
                        .map(word -> word.toString().replace("/opt/carabiner/", "app/"))
                        .dropWhile(word -> !word.equals("java"))
                        .collect(Collectors.joining(" ", "\"$JAVA_HOME\"/bin/", ""));
    }

    /** Runs on copies, because the locale of the call may be unable to name the project's folder. */
    private String lockWithoutVertx() throws Exception {
        String copy = "cp -R '%s' classes && cp '%s' picocli.jar"
                .formatted(location(Main.class), location(CommandLine.class));
        assertThat(run(copy)).isEqualTo(new ProgramRun(0, ""));
        String classes = root.resolve("classes") + ":" + root.resolve("picocli.jar");
        return "\"$JAVA_HOME/bin/java\" -cp '" + classes + "' " + Main.class.getName() + " lock";
    }

    private static Path location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static String programFile() {
        return Program.class.getName().replace('.', '/') + ".class";
    }

    private static byte[] programClass() throws IOException {
        try (InputStream bytes = Objects.requireNonNull(Program.class.getResourceAsStream("/" + programFile()))) {
            return bytes.readAllBytes();
        }
    }

    private void writeJar(byte[] program) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Program.class.getName());
        try (var jar = new JarOutputStream(Files.newOutputStream(root.resolve("app/carabiner.jar")), manifest)) {
            jar.putNextEntry(new JarEntry(programFile()));
            jar.write(program);
        }
    }

    private ProgramRun run(String commands) throws Exception {
        String script = "unset JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; cd \"$0\"; " + commands;
        Map<String, String> variables = Map.of("JAVA_HOME", System.getProperty("java.home"));
        return ProgramRun.of("", variables, "sh", "-ec", script, root.toString());
    }
}
