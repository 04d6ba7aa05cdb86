package dev.carabiner.api.locks;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLeaseSet;
import dev.carabiner.BlockingLocks;
import dev.carabiner.ChildProcess;
import dev.carabiner.Lease;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.Platform;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.micrometer.LockMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedMembers.class)
final class StuckHoldersIT {
    /** The waits of a deadlock must outlast two commands. */
    private static final LockOptions PATIENT = LockOptions.defaults().waitingFor(TestJvm.TIMEOUT.multipliedBy(3));

    private final ThreeMembers cluster;
    private final String name = UUID.randomUUID().toString();

    @TempDir
    private Path folder;

    StuckHoldersIT(ThreeMembers cluster) {
        this.cluster = cluster;
    }

    private List<String> command(int status, String line) throws InterruptedException {
        try (ChildProcess command = ChildProcess.start(
                folder, Map.of("CARABINER_URL", cluster.urls().get(2)), line.split(" ", -1))) {
            assertThat(command.awaitExit(TestJvm.TIMEOUT))
                    .as("%s", command.err())
                    .isEqualTo(status);
            return command.out();
        }
    }

    @Test
    void threads_thatWaitForEachOther_areNamed_andTheCommandFreesThem() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Warnings warnings = Warnings.open();
                BlockingClient client = BlockingClient.connect(cluster.urls().get(0))) {
            BlockingLocks member = cluster.member(1).locks().blocking();
            LeasedLock first = client.locks().asLock(name + "/a", PATIENT);
            CountDownLatch locked = new CountDownLatch(1);
            var alice = threads.submit(() -> {
                Thread.currentThread().setName("alice");
                first.lock();
                try {
                    locked.countDown();
                    new LockOperator(cluster.member(0)).awaitWaiting(name + "/a", 1);
                    return client.locks().withLock(name + "/b", PATIENT, lease -> "done");
                } finally {
                    first.unlock();
                }
            });
            assertThat(locked.await(60, TimeUnit.SECONDS)).isTrue();
            var bob = threads.submit(() -> member.withLock(
                    name + "/b",
                    PATIENT.heldBy("bob"),
                    held -> member.withLock(name + "/a", PATIENT.heldBy("bob"), lease -> "done")));
            String deadlock = "deadlock: \"bob\" waits for \"" + name;
            awaitUntil("a deadlock", () -> !warnings.with(deadlock).isEmpty());
            assertThat(warnings.with(deadlock))
                    .singleElement()
                    .asString()
                    .containsPattern("held by (\"\\S+ \\[alice]\"); \\1 waits for \\S+/b\", held by \"bob\"");

            String advice = command(0, "deadlocks").stream()
                    .filter(line -> line.contains("carabiner break"))
                    .findFirst()
                    .orElseThrow();
            assertThat(command(0, advice.replace("  carabiner ", ""))).contains("broken 1 of " + name + "/b");

            assertThat(alice.get(60, TimeUnit.SECONDS)).isEqualTo("done");
            assertThatThrownBy(() -> bob.get(60, TimeUnit.SECONDS)).hasMessageContaining("was lost");
            assertThat(String.join("\n", command(0, "history " + name + "/b")))
                    .containsPattern(
                            "released .* \\[alice]\n.* broken .* bob\nToken \\d+ was broken from \\w+ 127.0.0.1\\S*: deadlock\n");
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void maximumHold_tellsTheHolderAndLetsTheLeaseExpire_asTheMetricsShow() throws Exception {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        LockOptions brief = PATIENT.withTtl(Duration.ofSeconds(2)).heldAtMost(Duration.ofMillis(100));
        try (BlockingClient client = BlockingClient.connect(cluster.urls().get(0))) {
            new LockMetrics(client.locks()).bindTo(registry);
            Lease hung = await(cluster.member(1).locks().acquire(name, brief));

            BlockingLease next = client.locks().acquire(name, brief);

            assertThat(next.remaining()).isLessThanOrEqualTo(Duration.ofMillis(100));
            assertThat(await(hung.lost())).isEqualTo(Lease.Loss.EXPIRED);
            awaitUntil(
                    "a loss",
                    () -> registry.get("carabiner.client.losses")
                                    .tag("reason", "expired")
                                    .counter()
                                    .count()
                            == 1);
            assertThat(next.isHeld()).isFalse();
            assertThat(registry.get("carabiner.client.wait")
                            .tag("outcome", "granted")
                            .timer()
                            .count())
                    .isOne();
            assertThat(registry.get("carabiner.client.hold").timer().count()).isOne();
            assertThat(registry.get("carabiner.client.leases").gauge().value()).isZero();
            try (Lease taken = await(cluster.member(1).locks().acquire(name + "/taken", PATIENT))) {
                assertThat(client.locks().asLock(taken.lock()).tryLock(50, TimeUnit.MILLISECONDS))
                        .isFalse();
            }
            awaitUntil(
                    "no wait",
                    () -> registry.get("carabiner.client.waiting").gauge().value() == 0);
            assertThat(registry.find("carabiner.client.wait")
                            .tag("outcome", "held")
                            .timer())
                    .isNull();
        }
        Platform.assumeShell();
        assertThat(command(75, "lock " + name + " --at-most 100ms -- sleep 600"))
                .isEmpty();
    }

    @Test
    void thread_thatHoldsMoreThanAFrameCanName_stillAcquires() throws Exception {
        List<String> names = IntStream.range(0, 100)
                .mapToObj(i -> name + i + "\"".repeat(450))
                .toList();
        try (BlockingClient client = BlockingClient.connect(cluster.urls().get(0))) {
            BlockingLocks locks = client.locks();
            boolean held = locks.withLocks(
                    names,
                    PATIENT,
                    many -> locks.withLocks(List.of(name + "/a", name + "/b"), PATIENT, BlockingLeaseSet::isHeld));
            assertThat(held).isTrue();
        }
    }

    @Test
    void semaphore_withAnotherLimit_isSharedOnlyByACallerThatAllowsIt() throws Exception {
        try (BlockingClient client = BlockingClient.connect(cluster.urls().get(0));
                BlockingLease old = client.locks().acquire(name, PATIENT.permits(1, 2));
                BlockingLease fresh = client.locks()
                        .acquire(name, PATIENT.allowingOtherLimits().permits(1, 5))) {
            assertThat(fresh.token()).isGreaterThan(old.token());
            assertThat(client.locks()
                            .tryAcquire(
                                    name, LockOptions.defaults().permits(1, 5).allowingOtherLimits()))
                    .isEmpty();
            assertThatThrownBy(() -> client.locks().acquire(name, PATIENT.permits(1, 5)))
                    .hasFieldOrPropertyWithValue("code", "conflict");
        }
    }
}
