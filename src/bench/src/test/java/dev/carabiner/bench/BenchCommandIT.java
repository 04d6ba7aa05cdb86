package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.bench.report.Aim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchCommandIT {
    @TempDir
    private Path directory;

    @Test
    void bench_withoutPeers_printsEachAim_andEnds() throws Exception {
        // The other loads differ from these only in their clusters, which take long to start.
        String loads =
                "--load=cold,crowd,alone,separate,hot,client,production,idle,gateways,renewals,waits,table,names";
        Path disk = Files.createDirectory(directory.resolve("disk"));
        try (ChildProcess bench = ChildProcess.start(
                directory,
                Map.of(),
                "bench",
                loads,
                "--load=remote,disk",
                "--data-dir=" + disk,
                "--ring",
                "--registers",
                "--messaging",
                "--rounds=1",
                "--millis=10")) {
            assertThat(bench.awaitExit(Duration.ofMinutes(15)))
                    .as(bench.err().toString())
                    .isZero();

            List<String> out = bench.out();
            List<String> aims = out.subList(out.indexOf("| load | aim | measured | verdict |") + 2, out.size());
            assertThat(aims)
                    .hasSize(Aim.values().length)
                    .allMatch(row -> row.endsWith(row.contains("baseline") ? "needs --peers |" : "not judged |"));
            assertThat(out)
                    .contains("|  | Carabiner | `TreeMap` |", "|  | no TLS | TLS |")
                    .contains("|  | `locks()` | etcd on the same disk |")
                    .contains("|  | `locks()` | etcd on the same disk | one sync |")
                    .anyMatch(line -> line.startsWith("|  | production settings | without TLS and tokens | Redisson"))
                    .contains("|  | remote `getLock` | plain `SharedData` |")
                    .contains("|  | `locks()` | baseline in memory |", "|  | WebSocket | baseline in memory |")
                    .anyMatch(line -> line.startsWith("| waits overtaken by a later one | 0 |"))
                    .anyMatch(line -> line.startsWith("| most holders at once | 1 |"));
            assertThat(bench.err()).noneMatch(line -> line.contains("Terminating"));
            assertThat(disk).isEmptyDirectory();
        }
    }

    @Test
    void bench_stopped_deletesTheDataDirectories() throws Exception {
        Path disk = Files.createDirectory(directory.resolve("disk"));
        try (ChildProcess bench = ChildProcess.start(directory, Map.of(), "bench", "--locks", "--data-dir=" + disk)) {
            assertThat(bench.awaitChildren(3, Duration.ofMinutes(1))).isNotEmpty();
            assertThat(disk).isNotEmptyDirectory();

            bench.terminate();

            assertThat(bench.awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(disk).isEmptyDirectory();
        }
    }

    @Test
    void bench_killed_takesItsMembersWithIt() throws Exception {
        try (ChildProcess bench =
                ChildProcess.start(directory, Map.of(), "bench", "--locks", "--data-dir=" + directory)) {
            List<ProcessHandle> members = bench.awaitChildren(3, Duration.ofMinutes(1));

            bench.signal("KILL");

            for (ProcessHandle member : members) {
                member.onExit().get(60, TimeUnit.SECONDS);
            }
        }
    }
}
