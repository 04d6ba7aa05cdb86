package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.ChildProcess;
import dev.carabiner.DurableNodes;
import dev.carabiner.HttpMember;
import dev.carabiner.SlowDisk;
import dev.carabiner.StandingLease;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches the system calls of real members with {@code strace}, and slows their syncs with it. */
final class SyncTraceIT {
    /** Linux keeps 15 characters of the name of a thread. */
    private static final String JOURNAL_THREAD = "carabiner-journ";

    private static final String NEED = "strace, and the right to trace a process";
    private static final Duration SLOW_SYNC = Duration.ofSeconds(5);
    private static final int GRANTS = 10;

    @TempDir
    private Path folder;

    @Test
    void grant_isAnsweredAfterItsSync_forWhichNoEventLoopWaits() throws Exception {
        Path trace = folder.resolve("trace");
        Path directory = folder.toRealPath().resolve("data");
        // With each sync delayed, an answer that did not wait for it would come first.
        String options = "strace -D -f --seccomp-bpf -qq -y -s 65536 -e signal=none"
                + " -e trace=write,writev,pwrite64,sendto,sendmsg,fsync,fdatasync"
                + " -e inject=fdatasync:delay_enter=100000 -o";
        List<String> launcher = Stream.concat(Stream.of(options.split(" ", -1)), Stream.of(trace.toString()))
                .toList();
        SingleNode.assumeWorks(List.of("strace", "-o", "/dev/null"), NEED);
        try (SingleNode node = SingleNode.start(launcher, folder, directory, Map.of())) {
            List<String> leases =
                    IntStream.range(0, GRANTS).mapToObj(i -> "traced-" + i).toList();
            for (String lease : leases) {
                assertThat(node.http().acquire("lock" + leases.indexOf(lease), lease))
                        .isPositive();
            }
            TestCluster.awaitUntil(
                    "the last answer in the trace",
                    () -> lines(trace).stream().anyMatch(answerTo(leases.get(GRANTS - 1))));
            List<String> calls = lines(trace);

            Predicate<String> ofJournal = call -> call.contains("<" + directory.resolve("journal"));
            for (String lease : leases) {
                int written = next(calls, 0, ofJournal.and(call -> call.contains(lease)));
                int syncing = next(calls, written, ofJournal.and(call -> call.contains(" fdatasync(")));
                String thread = thread(calls.get(syncing));
                int synced = next(calls, syncing, call -> thread(call).equals(thread) && call.contains(" = "));
                assertThat(calls.get(synced)).contains("fdatasync", " = 0");
                assertThat(next(calls, 0, answerTo(lease)))
                        .as("the line of the answer to %s, and that of its sync", lease)
                        .isGreaterThan(synced);
            }
            Map<String, String> names = threadNames(node.process());
            assertThat(calls.stream().filter(answerTo("traced-")).map(call -> names.get(thread(call))))
                    .containsOnly("vert.x-eventloo");
            assertThat(calls.stream().filter(ofJournal).map(call -> names.get(thread(call))))
                    .containsOnly(JOURNAL_THREAD);
            // A worker makes the missing directory, and syncs its name.
            assertThat(calls.stream()
                            .filter(call -> call.matches("\\d+ +f(data)?sync\\(.*"))
                            .map(call -> names.get(thread(call))))
                    .containsOnly(JOURNAL_THREAD, "vert.x-worker-t");
        }
    }

    @Test
    void leader_whoseSyncsTakeSeconds_givesWay_andGrantsGoOn() throws Exception {
        Programs.require("strace");
        assumeTrue(SlowDisk.isPossible(), SlowDisk.NEED);
        try (DurableNodes nodes = new DurableNodes(folder)) {
            nodes.start(0, 1, 2);
            nodes.awaitWhole();
            int slow = nodes.leader();
            HttpMember other = nodes.at((slow + 1) % DurableNodes.COUNT);
            StandingLease lease = StandingLease.acquire(other, "orders");

            SlowDisk disk = SlowDisk.of(nodes.process(slow).pid(), SLOW_SYNC);
            try {
                assertThat(other.acquire("first", "meanwhile")).isPositive();
                TestCluster.awaitUntil("another leader", () -> {
                    String leader = other.raft().getString("leader", "");
                    return leader != null && !leader.isEmpty() && !leader.equals("n" + slow);
                });
                // The slow member keeps its shards for some seconds. Its disk must not hold them up.
                int grants = 10 * GRANTS;
                int heldUp = 0;
                for (int i = 0; i < grants; i++) {
                    long beganNanos = System.nanoTime();
                    assertThat(other.acquire("lock" + i, "meanwhile")).isPositive();
                    heldUp += System.nanoTime() - beganNanos >= SLOW_SYNC.toNanos() ? 1 : 0;
                    assertThat(heldUp)
                            .as("grants that took as long as a sync, of %d", i + 1)
                            .isLessThan(GRANTS);
                }
                lease.assertHeldAt(other);
                nodes.process(slow).awaitError("a leader on so slow a disk gives way", TestCluster.TIMEOUT);
            } finally {
                disk.close();
            }

            nodes.awaitWhole();
            lease.assertHeldAt(nodes.at(slow));
        }
    }

    private static Predicate<String> answerTo(String lease) {
        return call -> call.contains("<socket:") && call.contains("\\\"leaseId\\\":\\\"" + lease);
    }

    private static int next(List<String> calls, int from, Predicate<String> wanted) {
        return IntStream.range(from, calls.size())
                .filter(line -> wanted.test(calls.get(line)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no such call from line " + from + " on"));
    }

    private static String thread(String call) {
        return call.split(" ", 2)[0];
    }

    /** Returns the name of each thread by its id. */
    private static Map<String, String> threadNames(ChildProcess process) throws IOException {
        Map<String, String> names = new HashMap<>();
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                try {
                    names.put(
                            thread.getFileName().toString(),
                            Files.readString(thread.resolve("comm")).strip());
                } catch (NoSuchFileException ended) {
                    // If it has made a call that a test looks at, the missing name fails that test.
                }
            }
        }
        return names;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
