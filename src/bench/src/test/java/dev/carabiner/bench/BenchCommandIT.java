package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.report.Aim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged jar. */
class BenchCommandIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path logs;

    @TempDir
    private Path disk;

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void bench_ofOneCluster_printsItsTables_andLeavesNothingBehind() throws Exception {
        assertThat(measure("ring,hot", TIMEOUT))
                .contains("|  | Carabiner | `TreeMap` |")
                .contains("Redisson, one Redis in memory: not measured: needs --peers")
                .anyMatch(line -> line.startsWith("| one hot lock, 16 callers | at most 0 waits overtaken | 0 |"));
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void bench_withoutPeers_printsEachAim_andEnds() throws Exception {
        // The other loads differ from these only in their clusters, which take long to start.
        List<String> out = measure(
                "cold,crowd,alone,separate,hot,client,remote,production,disk,idle,gateways,renewals,waits,table,names,"
                        + "registers,messaging",
                Duration.ofMinutes(15));

        List<String> aims = out.subList(out.indexOf("| load | aim | measured | verdict |") + 2, out.size());
        assertThat(aims).hasSize(Aim.values().length).allMatch(row -> row.endsWith("not judged |"));
        assertThat(out)
                .contains("|  | no TLS | TLS |")
                .contains("|  | `locks()` | etcd on the same disk |")
                .contains("|  | `locks()` | etcd on the same disk | one sync |")
                .anyMatch(line -> line.startsWith("|  | production settings | without TLS and tokens | Redisson"))
                .contains("|  | remote `getLock` | plain `SharedData` |")
                .contains("|  | `locks()` | WebSocket | HTTP |")
                .anyMatch(line -> line.startsWith("| most holders at once | 1 |"));
        assertThat(Files.readString(logs.resolve("err"))).doesNotContain("Terminating");
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
    void bench_stopped_deletesTheDataDirectories() throws Exception {
        Process bench = start("--locks");
        awaitMembers(bench);
        assertThat(disk).isNotEmptyDirectory();

        bench.destroy();

        assertThat(bench.waitFor(TIMEOUT)).isTrue();
        assertThat(bench.exitValue()).isEqualTo(1);
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void bench_killed_takesItsMembersWithIt() throws Exception {
        Process bench = start("--locks");
        awaitMembers(bench);
        List<ProcessHandle> members = bench.children().toList();

        bench.destroyForcibly();

        for (ProcessHandle member : members) {
            assertThat(member.onExit()).succeedsWithin(TIMEOUT);
        }
    }

    /** Runs one short round of these loads, and returns the output. */
    private List<String> measure(String loads, Duration timeout) throws Exception {
        Process bench = start("--load=" + loads, "--rounds=1", "--millis=10");
        assertThat(bench.waitFor(timeout)).as("ended in time").isTrue();
        assertThat(bench.exitValue()).as(Files.readString(logs.resolve("err"))).isZero();
        return Files.readAllLines(logs.resolve("out"));
    }

    private Process start(String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                System.getProperty("bench.jar"),
                "--data-dir=" + disk));
        command.addAll(List.of(flags));
        Process bench = new ProcessBuilder(command)
                .redirectOutput(logs.resolve("out").toFile())
                .redirectError(logs.resolve("err").toFile())
                .start();
        started.add(bench);
        return bench;
    }

    private static void awaitMembers(Process bench) throws InterruptedException {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (bench.children().count() < 3) {
            assertThat(Instant.now()).as("three members have started").isBefore(deadline);
            Thread.sleep(50);
        }
    }
}
