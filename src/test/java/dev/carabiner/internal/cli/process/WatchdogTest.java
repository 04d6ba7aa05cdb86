package dev.carabiner.internal.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the watchdog's shell on real processes. */
class WatchdogTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final String lease = UUID.randomUUID().toString();
    private Process job;
    private Watchdog watchdog;

    @BeforeEach
    void start() throws Exception {
        Platform.assumeLinux("/proc");
        watchdog = Watchdog.start(lease, Duration.ZERO);
        watchdog.spare(ProcessHandle.current().children().collect(Collectors.toSet()));
        ProcessBuilder command = new ProcessBuilder("sh", "-c", "trap '' TERM; sleep 600 & wait");
        command.environment().put("CARABINER_LEASE", lease);
        job = command.start();
        TestCluster.awaitUntil("a child", () -> job.children().count() == 1);
    }

    @AfterEach
    void stop() throws Exception {
        if (job != null) {
            watchdog.dismiss();
            job.descendants().forEach(ProcessHandle::destroyForcibly);
            job.destroyForcibly();
        }
    }

    @Test
    void watch_whoseTimeIsUp_killsAJobThatWasNotNamedYet() throws Exception {
        ProcessHandle child = job.children().findAny().orElseThrow();

        watchdog.watch(Set.of(), Duration.ofMillis(1));

        assertThat(job.waitFor(TestJvm.TIMEOUT)).isTrue();
        TestCluster.awaitUntil(
                "the end of its child",
                () -> ProcessStat.of(child.pid()).map(ProcessStat::isDead).orElse(true));
    }

    @Test
    void dismiss_afterManyRenewals_leavesTheJobAlone_andNoTimer() throws Exception {
        for (int renewal = 0; renewal < 200; renewal++) {
            watchdog.watch(Set.of(job.toHandle()), LONG.plusSeconds(renewal));
        }

        watchdog.dismiss();

        TestCluster.awaitUntil("no timer", () -> timers().isEmpty());
        assertThat(job.isAlive()).isTrue();
    }

    private List<String> timers() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> line.matches(".*sleep 3[67]\\d\\d\\.000"))
                .toList();
    }
}
