package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script {@code carabiner} with a {@code java} that prints its arguments. */
final class StartScriptTest {
    private static final String COMPILER = "-XX:TieredStopAtLevel=1";
    private static final String LOG = "-Xlog:all=off:stdout";
    private static final String OUTPUT = "-XX:+DisplayVMOutputToStderr";

    private Path root;
    private Path jar;

    @BeforeEach
    void install(@TempDir Path temporary) throws IOException {
        Platform.assumeShell();
        root = temporary.toRealPath().resolve("it's a $folder *");
        writeProgram("app/carabiner", Files.readString(Path.of("src/main/sh/carabiner")));
        jar = Files.createFile(root.resolve("app/carabiner.jar"));
        writeJava("printf '%s\\n' \"$@\"");
    }

    @Test
    void arguments_reachJavaAsGiven() throws Exception {
        assertThat(lines("app/carabiner lock '' 'a  b' '*' '$HOME' \"'\""))
                .endsWith(COMPILER, "-jar", jar.toString(), "lock", "", "a  b", "*", "$HOME", "'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cd app; sh carabiner",
                "PATH=$PWD/app carabiner",
                "mkdir -p other/app; CDPATH=$PWD/other app/carabiner",
                "ln -s \"$PWD/app/carabiner\" link; PATH=/none ./link",
                "mkdir -p a/b; ln -s ../app/carabiner a/one; ln -s ../one a/b/two; ln -s a/b bin; bin/two",
                "env -i PATH=\"$JAVA_HOME/bin\" app/carabiner"
            })
    void jar_howeverTheScriptIsCalled_isFound(String call) throws Exception {
        assertThat(lines(call)).endsWith(COMPILER, "-jar", jar.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "demo --exit", "--help=false node"})
    void command_thatRunsMembers_keepsTheOptimizingCompiler(String command) throws Exception {
        assertThat(lines("app/carabiner " + command)).contains("-jar").doesNotContain(COMPILER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "members", "lock node -- node"})
    void command_thatIsShort_getsTheFlags(String command) throws Exception {
        assertThat(lines("app/carabiner " + command)).contains(COMPILER);
    }

    @Test
    void javaOpts_areSplitButNotExpanded_andComeLast() throws Exception {
        assertThat(lines("JAVA_OPTS=' -cp  *\n-Da=$HOME;b' app/carabiner"))
                .containsSequence(COMPILER, "-cp", "*", "-Da=$HOME;b", "-jar");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void flags_thatTheUserMayHaveChosen_areLeftOut(String variable) throws Exception {
        String call = variable + "=%s app/carabiner";

        assertThat(lines(call.formatted("-XX:+UseZGC")))
                .contains(COMPILER)
                .noneMatch(word -> word.matches("-XX:.Use[^Z].*GC"));
        assertThat(lines(call.formatted("-XX:TieredStopAtLevel=4"))).doesNotContain(COMPILER);
        assertThat(lines(call.formatted("-Xlog:gc"))).contains(OUTPUT).doesNotContain(LOG);
        assertThat(lines(call.formatted("-XX:-DisplayVMOutputToStderr")))
                .contains(LOG)
                .doesNotContain(OUTPUT);
        assertThat(lines(call.formatted("@flags"))).doesNotContain(COMPILER);
        assertThat(lines(call.formatted("-XX:VMOptionsFile=flags"))).doesNotContain(COMPILER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:Tier4CompileThreshold=9", "-XX:-TieredCompilation", "-XX:CompileThresholdScaling=2"})
    void node_whoseUserTunesTheCompilers_getsNoThresholds(String flag) throws Exception {
        assertThat(lines("JAVA_TOOL_OPTIONS=" + flag + " app/carabiner node"))
                .contains(LOG)
                .noneMatch(word -> word.contains("Tier"));
    }

    @Test
    void node_onAJavaThatRefusesTheThresholds_startsWithoutThem() throws Exception {
        writeJava("case $* in *Tier4*) echo Unrecognized VM option >&2; exit 1 ;; esac; echo started");

        assertThat(lines("app/carabiner node")).containsExactly("started");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mkdir bin; ln -s \"$JAVA_HOME/bin/java\" bin; PATH=$PWD/bin JAVA_HOME= "})
    void openJ9_whichWarnsOfXlog_getsNoFlags(String setUp) throws Exception {
        assertThat(lines("mkdir -p \"$JAVA_HOME/lib/j9vm\"; " + setUp + "app/carabiner members"))
                .containsExactly("-jar", jar.toString(), "members");
    }

    @Test
    void node_withAnAgent_startsItOnce() throws Exception {
        writeJava("echo \"$JAVA_TOOL_OPTIONS\" >> calls");

        assertThat(lines("JAVA_TOOL_OPTIONS=-javaagent:a app/carabiner node; cat calls"))
                .containsOnlyOnce("-javaagent:a");
    }

    @Test
    void archive_besideTheJar_isUsedUnlessOneIsBeingWritten() throws Exception {
        String flag = "-XX:SharedArchiveFile=" + Files.createFile(jar.resolveSibling("carabiner.jsa"));

        assertThat(lines("app/carabiner node")).contains(flag);
        assertThat(lines("JAVA_OPTS=-XX:ArchiveClassesAtExit=a app/carabiner demo"))
                .doesNotContain(flag);
    }

    @Test
    void java_takesOverTheProcess_withItsInputAndStatus() throws Exception {
        writeJava("test $$ = $CALLER && cat; exit 7");

        assertThat(run("export CALLER=$$; exec app/carabiner")).isEqualTo(new ProgramRun(7, "input"));
    }

    @Test
    void java_getsTheVariablesAndTheDirectoryOfTheCaller() throws Exception {
        writeJava("pwd; env | grep -v -e ^_= -e ^SHLVL= | sort");
        String variables = "env -i PATH=\"$PATH\" JAVA_HOME=jdk java=1 script=2 folder=3 given=4 word=5 rest=6 ";

        assertThat(lines(variables + "app/carabiner lock")).isEqualTo(lines(variables + "jdk/bin/java"));
    }

    @Test
    void java_isTriedFirst_onlyForLockAndWithoutAgents() throws Exception {
        writeJava("echo \"$1\" >> calls");

        assertThat(lines("app/carabiner lock; cat calls; rm calls")).containsExactly("--dry-run", LOG);
        assertThat(lines("app/carabiner locks lock; cat calls; rm calls")).containsExactly(LOG);
        assertThat(lines("JAVA_OPTS=-javaagent:a app/carabiner lock; cat calls"))
                .containsExactly(LOG);
    }

    @Test
    void javaOrJar_missing_isNamed() throws Exception {
        assertRefused("JAVA_HOME=/none app/carabiner", "JAVA_HOME: /none");
        assertRefused("JAVA_HOME= PATH=/none app/carabiner", "PATH: /none");
        assertRefused("rm app/carabiner.jar; app/carabiner", "jar: " + jar);
    }

    private void assertRefused(String commands, String subject) throws Exception {
        ProgramRun run = run(commands + " > /dev/null");
        assertThat(run.status()).isEqualTo(127);
        assertThat(run.output()).hasLineCount(1).startsWith("carabiner: " + subject + " (expected: ");
    }

    private void writeJava(String commands) throws IOException {
        writeProgram("jdk/bin/java", "#!/bin/sh\n" + commands + "\n");
    }

    private void writeProgram(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }

    private List<String> lines(String commands) throws Exception {
        ProgramRun run = run(commands);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output().lines().toList();
    }

    private ProgramRun run(String commands) throws Exception {
        String script = "unset JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; cd \"$0\"; " + commands;
        return ProgramRun.of("input", Map.of("JAVA_HOME", root + "/jdk"), "sh", "-ec", script, root.toString());
    }
}
