package dev.carabiner.internal.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.Platform;
import dev.carabiner.cluster.TestCluster;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests what finds and ends the processes of a command, on real processes. */
class ProcessTreeTest {
    private static final Duration NO_GRACE = Duration.ZERO;

    @Test
    void running_withoutZombies() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/stat")), "needs /proc");
        // The shell becomes a program that does not reap its child.
        Process root = new ProcessBuilder("sh", "-c", "true & exec sleep 60").start();
        try {
            ProcessTree tree = new ProcessTree(root.toHandle());
            TestCluster.awaitUntil("a zombie", () -> root.descendants().anyMatch(ProcessTreeTest::isZombie));

            assertThat(tree.running()).containsExactly(root.toHandle());
        } finally {
            root.destroyForcibly();
        }
    }

    private static boolean isZombie(ProcessHandle process) {
        return ProcessStat.of(process.pid()).filter(stat -> stat.state() == 'Z').isPresent();
    }

    @Test
    void running_withOrphansThatItHasSeen() throws Exception {
        Platform.assumeShell();
        Process root = new ProcessBuilder("sh", "-c", "sleep 60; true").start();
        ProcessTree tree = new ProcessTree(root.toHandle());
        try {
            TestCluster.awaitUntil("a child", () -> tree.running().size() == 2);
            root.destroyForcibly().waitFor();

            assertThat(tree.running()).hasSize(1).doesNotContain(root.toHandle());
        } finally {
            tree.running().forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void guard_whoseMasterDies_endsAllThatRuns() throws Exception {
        assertThatTheGuardEnds("told", "family=%d\n");
    }

    @Test
    void guard_whoseMasterDiesBeforeItTellsTheCommand_findsIt() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/environ")), "needs /proc");
        assertThatTheGuardEnds("untold", "");
    }

    private static void assertThatTheGuardEnds(String lease, String orders) throws Exception {
        Platform.assumeShell();
        ProcessBuilder command = new ProcessBuilder(
                "sh", "-c", "trap '' TERM; sh -c 'trap \"\" TERM; while :; do sleep 60; done' & wait");
        command.environment()
                .put("CARABINER_LEASE", lease + ProcessHandle.current().pid());
        Process root = command.start();
        ProcessTree tree = new ProcessTree(root.toHandle());
        try {
            TestCluster.awaitUntil("a grandchild", () -> tree.running().size() == 3);
            Process guard = OrphanGuard.shell(command.environment().get("CARABINER_LEASE"), NO_GRACE)
                    .start();
            try (OutputStream end = guard.getOutputStream()) { // The system closes it too when a process dies.
                end.write(String.format(orders, root.pid()).getBytes(StandardCharsets.US_ASCII));
            }

            TestCluster.awaitUntil("all are dead", () -> tree.running().isEmpty());
            assertThat(guard.waitFor()).isZero();
        } finally {
            tree.running().forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void guard_dismissed_leavesTheCommandAlone() throws Exception {
        Platform.assumeShell();
        Process root = new ProcessBuilder("sleep", "60").start();
        try {
            Process shell = OrphanGuard.shell("none", NO_GRACE).start();
            OrphanGuard guard = new OrphanGuard(shell.getOutputStream());
            guard.watch(root.toHandle());
            guard.close();

            assertThat(shell.waitFor()).isZero();
            assertThat(root.isAlive()).isTrue();
        } finally {
            root.destroyForcibly();
        }
    }
}
