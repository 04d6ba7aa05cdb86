package dev.carabiner.internal.cli;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static dev.carabiner.cluster.TestCluster.freePorts;
import static dev.carabiner.internal.cli.TerminalShell.CTRL_C;
import static dev.carabiner.internal.cli.TerminalShell.CTRL_S;
import static dev.carabiner.internal.cli.TerminalShell.CTRL_Z;
import static dev.carabiner.internal.cli.TerminalShell.FILL;
import static dev.carabiner.internal.cli.TerminalShell.FULL_PIPE;
import static dev.carabiner.internal.cli.TerminalShell.hasEnded;
import static dev.carabiner.internal.cli.TerminalShell.waitsToWrite;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.HttpMember;
import dev.carabiner.Lease;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No process of a job runs without the lock of {@code carabiner lock}. Each test types into a real terminal. */
class LockJobIT {
    private static final String SLEEPER = "echo $PPID > lock; echo $$ > pid; exec sleep 600";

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
    void lost_afterCtrlS_endsTheJob() throws Exception {
        shell.job("echo > started; read -r line; " + SLEEPER);
        shell.enter("carabiner lock held-screen -- sh job; echo $? > status");
        var _ = shell.awaitFile("started");
        shell.enter(CTRL_S + "the job reads this after the screen has stopped");
        ProcessHandle job = shell.awaitProcess("pid");

        operator.breakLock("held-screen");

        shell.assertStatus(75);
        assertThat(hasEnded(job)).isTrue();
    }

    @Test
    void atMost_withAFullPipeForErrorsAndTheLog_endsTheJob() throws Exception {
        shell.enter(FULL_PIPE + "CARABINER_LOG_LEVEL=debug carabiner lock full --at-most 200ms -- sleep 600 2>&7;"
                + " echo $? > status");

        shell.assertStatus(75);
        assertThat(operator.isFree("full")).isTrue();
    }

    @Test
    void term_withAFullPipeForAllOutput_endsAHoldAndAWatch() throws Exception {
        shell.enter(FULL_PIPE + "carabiner watch lock:mute >&7 2>&7 & echo $! > watch");
        shell.enter("carabiner lock mute >&7 2>&7 & echo $! > lock; wait %1 && wait %2; echo $? > status");
        ProcessHandle watch = shell.awaitProcess("watch");
        ProcessHandle lock = shell.awaitProcess("lock");
        awaitUntil("both write", TestJvm.TIMEOUT, () -> waitsToWrite(watch) && waitsToWrite(lock));

        watch.destroy();
        lock.destroy();

        shell.assertStatus(0);
        assertThat(operator.isFree("mute")).isTrue();
    }

    @Test
    void member_withAFullPipeForTheLog_serves_countsDroppedLines_andEndsOnTerm() throws Exception {
        shell.enter(FULL_PIPE + "CARABINER_CLUSTER_NAME=mute-$$ carabiner node --log-format json --port 0"
                + " --cluster-port 0 --mesh-port " + freePorts(1).remove() + " > ready 2>&7 & member=$!");
        HttpMember member = new HttpMember(shell.awaitFile("ready").replaceAll(".* http=(\\S+) .*", "$1"));

        var _ = member.acquire("orders", "first");
        assertThat(member.breakLock("orders", "stuck").getJsonArray("broken")).hasSize(1);
        // Each audit line has over 1.5 kB, so these overflow the queue.
        for (int line = 0; line < 800; line++) {
            var _ = member.breakLock("x".repeat(500), "\"".repeat(250));
        }
        var _ = member.acquire("orders", "second");
        assertThat(member.isLive()).isTrue();

        shell.enter("grep -a -m 1 'lines dropped' <&7 > dropped");
        assertThat(new JsonObject(shell.awaitFile("dropped")).getString("message"))
                .matches("standard error was stalled; lines dropped: [1-9]\\d*");

        shell.enter(FILL + "kill $member; wait $member; echo $? > status");
        shell.assertStatus(0);
    }

    @Test
    void ctrlC_endsAWorkerThatIgnoresIt_beforeTheRelease() throws Exception {
        shell.job("sleep 600 & echo $! > pid; wait");
        shell.enter("carabiner lock interrupted -- sh job");
        ProcessHandle worker = shell.awaitProcess("pid");

        shell.press(CTRL_C);

        assertEndedBeforeTheNextGrant("interrupted", worker);
    }

    @Test
    void term_whoseTrapExits_endsTheWorker_andKeepsTheStatusOfTheTrap() throws Exception {
        shell.job("trap 'exit 3' TERM; (trap '' TERM; echo $PPID > lock; exec sleep 600) & echo $! > pid; wait");
        shell.enter("carabiner lock trapped --grace 200ms -- sh job; echo $? > status");
        ProcessHandle worker = shell.awaitProcess("pid");

        shell.awaitProcess("lock").destroy();

        assertEndedBeforeTheNextGrant("trapped", worker);
        shell.assertStatus(3);
    }

    @Test
    void scriptThatIsKilled_leavesADaemon_whichKeepsTheLockUntilItEnds() throws Exception {
        shell.job("(setsid env -i sh -c 'until [ -e done ]; do sleep 0.05; done' <&- >&- 2>&- & echo $! > pid);"
                + " kill -KILL $$");
        shell.enter("carabiner lock daemon -- sh job; echo $? > status");
        ProcessHandle daemon = shell.awaitProcess("pid");

        shell.awaitText("carabiner: the command has ended; keeping the lock for process ");

        assertThat(operator.isFree("daemon")).isFalse();
        shell.touch("done");
        assertEndedBeforeTheNextGrant("daemon", daemon);
        shell.assertStatus(128 + 9);
    }

    @Test
    void term_whileOnlyAnOrphanRuns_endsIt_andIsNoSuccess() throws Exception {
        shell.job("echo $PPID > lock; sleep 600 & echo $! > pid");
        shell.enter("carabiner lock orphan -- sh job; echo $? > status");
        ProcessHandle orphan = shell.awaitProcess("pid");
        shell.awaitText("keeping the lock for process " + orphan.pid());

        shell.awaitProcess("lock").destroy();

        assertEndedBeforeTheNextGrant("orphan", orphan);
        shell.assertStatus(128 + 15);
    }

    @Test
    void lost_endsAnOrphan_andDeadOrphansAreReapedMeanwhile() throws Exception {
        shell.job("(true & echo $! > brief); (setsid sleep 600 & echo $! > pid); exec sleep 600");
        shell.enter("carabiner lock reaper -- sh job; echo $? > status");
        ProcessHandle orphan = shell.awaitProcess("pid");
        long brief = Long.parseLong(shell.awaitFile("brief"));
        awaitUntil("no zombie", () -> ProcessHandle.of(brief).isEmpty());

        operator.breakLock("reaper");

        shell.assertStatus(75);
        assertThat(hasEnded(orphan)).isTrue();
    }

    @Test
    void killed_endsOrphansToo() throws Exception {
        shell.job("trap '' TERM; (setsid sleep 600 & echo $! > orphan); " + SLEEPER);
        shell.enter("carabiner lock killed --ttl 10m --grace 300ms -- sh job");
        ProcessHandle job = shell.awaitProcess("pid");
        ProcessHandle orphan = shell.awaitProcess("orphan");

        shell.awaitProcess("lock").destroyForcibly();

        awaitUntil("their end", () -> hasEnded(job) && hasEnded(orphan));
    }

    @Test
    void killed_withItsWholeGroup_endsAJobThatHasLeftTheGroup() throws Exception {
        shell.job(SLEEPER);
        shell.enter("carabiner lock group -- timeout 600 sh job &");
        ProcessHandle job = shell.awaitProcess("pid");

        shell.enter("kill -KILL %1");

        awaitUntil("its end", () -> hasEnded(job));
    }

    @Test
    void childOfTheShellThatLockReplaces_isNoPartOfTheJob() throws Exception {
        shell.enter("sh -c 'sleep 600 & echo $! > pid; exec carabiner lock stranger -- true'; echo $? > status");
        ProcessHandle stranger = shell.awaitProcess("pid");

        shell.assertStatus(0);
        assertThat(hasEnded(stranger)).isFalse();
    }

    @Test
    void stopped_beyondItsLease_hasTheJobKilled_andExitsWith75() throws Exception {
        shell.job("echo $$ > pid; kill -STOP $PPID; (env -i sleep 600 & echo $! > orphan); exec sleep 600");
        shell.enter("carabiner lock stopped --ttl 4s -- sh job");
        ProcessHandle job = shell.awaitProcess("pid");
        ProcessHandle orphan = shell.awaitProcess("orphan");

        assertKilledWhileSuspended("stopped", job, orphan);
    }

    @Test
    void ctrlZ_beyondTheLease_neverLetsTheJobGoOn() throws Exception {
        shell.job("trap '' TERM; " + SLEEPER);
        shell.enter("carabiner lock suspended --ttl 3s -- sh job");
        ProcessHandle job = shell.awaitProcess("pid");

        shell.press(CTRL_Z);

        assertKilledWhileSuspended("suspended", job);
    }

    @Test
    void ctrlZ_beyondTheLeaseOfANestedLock_neverLetsTheJobGoOn() throws Exception {
        shell.job(SLEEPER);
        shell.enter("carabiner lock outer --ttl 10m -- carabiner lock inner --ttl 3s -- sh job");
        ProcessHandle job = shell.awaitProcess("pid");

        shell.press(CTRL_Z);

        assertKilledWhileSuspended("inner", job);
    }

    @Test
    void hup_thatTheCommandSurvives_endsNoLaterWork() throws Exception {
        shell.job("trap 'hup=yes' HUP; kill -HUP $PPID; until [ \"$hup\" ]; do sleep 0.02; done;"
                + " (until [ -e go ]; do sleep 0.02; done; echo > uploaded) &");
        shell.enter("carabiner lock reloaded -- sh job; echo $? > status");
        shell.awaitText("keeping the lock");

        shell.touch("go");

        shell.assertStatus(0);
        assertThat(shell.read("uploaded")).isNotEmpty();
    }

    @Test
    void hundredsOfOrphans_keepTheLockBeyondItsTtl() throws Exception {
        shell.job("for one in $(seq 300); do (sleep 5 &); done; sleep 5");
        shell.enter("carabiner lock many --ttl 4s -- sh job; echo $? > status");

        shell.assertStatus(0);
    }

    @Test
    void stopped_beyondItsLease_whileTheJobEnds_exitsWith75() throws Exception {
        shell.enter("carabiner lock late --ttl 2s -- sh -c 'kill -STOP $PPID; exit 3'");
        shell.awaitText("Stopped");

        assertKilledWhileSuspended("late");
    }

    /** Waits for the end of the processes while {@code lock} is still suspended, so only its watchdog can cause it. */
    private void assertKilledWhileSuspended(String lock, ProcessHandle... job) throws Exception {
        Lease next = nextGrant(lock);
        for (ProcessHandle process : job) {
            awaitUntil("its end", () -> hasEnded(process));
        }
        shell.enter("fg; echo $? > status");
        shell.assertStatus(75);
        await(next.release());
    }

    private static void assertEndedBeforeTheNextGrant(String lock, ProcessHandle process) throws Exception {
        Lease next = nextGrant(lock);
        assertThat(hasEnded(process)).isTrue();
        await(next.release());
    }

    private static Lease nextGrant(String lock) throws Exception {
        return await(
                members.member(0).locks().acquire(lock, LockOptions.defaults().waitingFor(TestJvm.TIMEOUT)));
    }
}
