package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static dev.carabiner.internal.cli.TerminalShell.CTRL_C;
import static dev.carabiner.internal.cli.TerminalShell.CTRL_Z;
import static dev.carabiner.internal.cli.TerminalShell.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code carabiner lock} treats keys, signals and words as flock and timeout do, on a real terminal. */
class LockShellIT {
    /** Notes each TERM and INT. USR1 goes the same way, so after it no other signal is still under way. */
    private static final String COUNTER = """
            trap 'echo TERM >> signals' TERM; trap 'echo INT >> signals' INT; trap 'exit 5' USR1
            echo $PPID > lock
            while :; do sleep 0.02; done 2> /dev/null
            """;

    private static ThreeMembers members;
    private static LockOperator operator;

    private TerminalShell shell;

    @BeforeAll
    static void start() throws Exception {
        members = ThreeMembers.start(1, 0, Map.of());
        operator = new LockOperator(members.member(0));
    }

    @AfterAll
    static void stop() throws Exception {
        members.close();
    }

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        shell = TerminalShell.open(directory, members.urls().getFirst());
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void ctrlZ_suspendsTheJob_whichReadsTheKeyboardAfterFg() throws Exception {
        shell.job("echo $PPID > lock; setsid sleep 600 & echo $! > pid; read -r line; echo \"$line\" > line; kill $!");
        shell.enter("carabiner lock keys -- sh job");
        ProcessHandle outsideTheGroup = shell.awaitProcess("pid");
        var _ = shell.awaitGuarding("lock");

        shell.press(CTRL_Z);

        shell.awaitText("Stopped");
        awaitUntil("a suspended child", () -> state(outsideTheGroup) == 'T');
        shell.enter("fg; echo $? > status");
        shell.enter("typed text");
        shell.assertStatus(0);
        assertThat(shell.read("line")).isEqualTo("typed text\n");
    }

    @Test
    void messageFromTheBackground_afterSttyTostop_suspendsNothing() throws Exception {
        shell.enter("stty tostop; carabiner lock tostop --at-most 300ms -- sleep 600 & wait $!; echo $? > status");

        shell.assertStatus(75);
        shell.awaitText("the time of --at-most is over");
    }

    @Test
    void term_toAllThatAreCalledCarabiner_reachesTheJob() throws Exception {
        shell.job("echo $PPID > lock; exec sleep 600");
        shell.enter("carabiner lock named -- sh job; echo $? > status");
        ProcessHandle lock = shell.awaitGuarding("lock");

        Stream.concat(lock.descendants(), Stream.of(lock))
                .filter(one -> one.info().commandLine().orElse("").contains("carabiner"))
                .forEach(ProcessHandle::destroy);

        shell.assertStatus(128 + 15);
    }

    @Test
    void ctrlC_endsALoop_afterTheRelease() throws Exception {
        shell.job("for round in 1 2; do echo $round >> rounds;"
                + " carabiner lock loop -- sh -c 'echo $$ > pid; exec sleep 600'; done");
        shell.enter("bash job");
        var _ = shell.awaitProcess("pid");

        assertThatCtrlCEndsTheLoop();

        assertThat(operator.isFree("loop")).isTrue();
    }

    @Test
    void ctrlC_whileItWaitsForTheLock_endsALoop() throws Exception {
        Lease other = await(members.member(0).locks().acquire("busy", LockOptions.defaults()));
        shell.job("for round in 1 2; do echo $round >> rounds; carabiner lock busy -- true; done");
        shell.enter("bash job");
        awaitUntil("the wait", TestJvm.TIMEOUT, () -> operator.document("busy").getInteger("waiting") == 1);

        assertThatCtrlCEndsTheLoop();

        await(other.release());
    }

    private void assertThatCtrlCEndsTheLoop() throws Exception {
        shell.press(CTRL_C);
        shell.awaitText("^C");
        shell.enter("echo $? > status");
        shell.assertStatus(128 + 2);
        assertThat(shell.read("rounds")).isEqualTo("1\n");
    }

    @Test
    void signals_toTheGroupOrToLockAlone_reachTheJobOnce() throws Exception {
        shell.job(COUNTER);
        shell.enter("carabiner lock once -- sh job; echo $? > status");
        long lock = shell.awaitGuarding("lock").pid();

        send("TERM", -lock);
        awaitUntil("TERM", () -> shell.read("signals").equals("TERM\n"));
        send("INT", lock);
        awaitUntil("INT", () -> shell.read("signals").contains("INT"));
        send("USR1", lock);

        shell.assertStatus(5);
        assertThat(shell.read("signals")).isEqualTo("TERM\nINT\n");
    }

    @Test
    void term_toTheGroup_reachesAChildOnce_thatOutlivesTheScript() throws Exception {
        shell.job(COUNTER);
        shell.enter("carabiner lock child --grace 300ms -- sh -c 'echo $PPID > group; sh job; true'; echo $? > status");
        var _ = shell.awaitProcess("lock");

        send("TERM", -shell.awaitGuarding("group").pid());

        shell.assertStatus(128 + 15);
        assertThat(shell.read("signals")).isEqualTo("TERM\n");
    }

    @Test
    void ctrlC_reachesACommandThatHasLeftTheGroup() throws Exception {
        shell.enter("carabiner lock apart -- timeout 600 sh -c 'echo $$ > pid; exec sleep 600'");
        ProcessHandle job = shell.awaitProcess("pid");

        shell.press(CTRL_C);

        awaitUntil("its end", () -> TerminalShell.hasEnded(job));
    }

    private static void send(String signal, long target) throws Exception {
        assertThat(new ProcessBuilder("bash", "-c", "kill -" + signal + " -- " + target)
                        .start()
                        .waitFor())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"words --wait 1m -- echo -h -- -E5", "words --wait 1m sh -c 'echo -h -- -E5'"})
    void wordsOfTheCommand_reachIt(String call) throws Exception {
        shell.enter("carabiner lock " + call + " > dump; echo $? > status");

        shell.assertStatus(0);
        assertThat(shell.read("dump")).isEqualTo("-h -- -E5\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a echo -h db       | -h: could be meant for lock or for echo
            a echo --wait=5s   | --wait: could be meant for lock or for echo
            a -- $UNSET        | CMD: missing
            $UNSET -- nice id  | NAME: missing
            a -E 256 -- true   | -E: 256 (expected: 0 to 255)
            """)
    void callThatCouldMeanTwoThings_isRefused(String call, String reason) throws Exception {
        shell.enter("carabiner lock " + call + " > dump; echo $? > status");

        shell.assertStatus(64);
        shell.awaitText("carabiner: " + reason);
        assertThat(shell.read("dump")).isEmpty();
    }
}
