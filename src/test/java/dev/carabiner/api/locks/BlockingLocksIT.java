package dev.carabiner.api.locks;

import static dev.carabiner.BlockingCall.assertFails;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingCall;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLeaseSet;
import dev.carabiner.BlockingLocks;
import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@link BlockingLocks} and {@link LeasedLock}, on a member and over a client. */
@ExtendWith(SharedMembers.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // When and whether to unlock is what these tests are about.
@Tag("core")
final class BlockingLocksIT {
    private static final LockOptions NOW = LockOptions.defaults();
    private static final LockOptions PATIENT = NOW.waitingForEver();
    private static final int RACES = 1000;

    private static Carabiner member;
    private static BlockingClient client;
    private static BlockingLocks rival;
    private static LockOperator operator;

    private final String name = "blocking/" + UUID.randomUUID();
    private final String second = name + "/2";

    enum Side {
        MEMBER,
        CLIENT;

        BlockingLocks locks() {
            return this == MEMBER ? member.locks().blocking() : client.locks();
        }
    }

    @BeforeAll
    static void connect(ThreeMembers cluster) throws InterruptedException {
        member = cluster.member(0);
        client = BlockingClient.connect(member.http());
        rival = cluster.member(1).locks().blocking();
        operator = new LockOperator(cluster.member(2));
        rival.acquire("blocking/first-grant").close();
    }

    @AfterAll
    static void close() {
        client.close();
    }

    @ParameterizedTest
    @EnumSource
    void acquire_ofATakenLock_failsWithTheStackOfTheCaller(Side side) throws Exception {
        try (BlockingLease taken = rival.acquire(second)) {
            assertFails("held", () -> side.locks().acquire(taken.lock(), NOW));
            assertFails("timeout", () -> side.locks().acquire(second, NOW.waitingFor(ofMillis(20))));
            assertFails("held", () -> side.locks().acquireAll(List.of(second, name), NOW));
            assertFails("bad_request", () -> side.locks().acquireAll(List.of(name, name), NOW));
            assertFails("bad_request", () -> side.locks().tryAcquire(""));
            assertThat(side.locks().tryAcquire(second)).isEmpty();
            assertThat(operator.isFree(name)).isTrue();
        }
        assertThat(operator.isFree(second)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void acquire_interruptedAtAnyMoment_holdsNothing(Side side) throws Exception {
        Random random = new Random(1);
        long usualNanos = 1_000_000;
        int interrupted = 0;
        for (int round = 0; round < RACES; round++) {
            List<String> names = names(round);
            LockOptions options = round % 4 < 2 ? PATIENT : PATIENT.heldAtLeast(ofMinutes(10));
            BlockingCall<BlockingLeaseSet> call =
                    BlockingCall.start(() -> side.locks().acquireAll(names, options));
            LockSupport.parkNanos(random.nextLong(2 * usualNanos));
            call.thread().interrupt();
            try {
                giveBack(call.result());
                usualNanos = Math.max(1000, usualNanos * 9 / 10); // The interrupts follow the grants.
            } catch (InterruptedException expected) {
                interrupted++;
                usualNanos = usualNanos * 11 / 10;
            }
            assertThat(names).as("round " + round).allMatch(operator::isFree);
        }
        assertThat(interrupted).isBetween(RACES / 10, RACES * 9 / 10);
    }

    @ParameterizedTest
    @EnumSource
    void acquire_timingOutAsTheLockIsReleased_holdsNothing(Side side) throws Exception {
        Random random = new Random(1);
        long usualNanos = 3_000_000;
        int timedOut = 0;
        for (int round = 0; round < RACES / 4; round++) {
            List<String> names = names(round);
            LockOptions options = NOW.waitingFor(ofMillis(3)).heldAtLeast(ofMinutes(round % 4 < 2 ? 0 : 10));
            BlockingLease taken = rival.acquire(names.get(0));
            BlockingCall<BlockingLeaseSet> call =
                    BlockingCall.start(() -> side.locks().acquireAll(names, options));
            LockSupport.parkNanos(random.nextLong(2 * usualNanos));
            taken.close();
            try {
                giveBack(call.result());
                usualNanos = usualNanos * 11 / 10; // The releases follow the time-outs.
            } catch (LockException refused) {
                assertThat(refused.code()).isEqualTo("timeout");
                timedOut++;
                usualNanos = Math.max(1000, usualNanos * 9 / 10);
            }
            assertThat(names).as("round " + round).allMatch(operator::isFree);
        }
        assertThat(timedOut).isBetween(1, RACES / 4 - 1);
    }

    private List<String> names(int round) {
        return round % 2 == 0 ? List.of(name) : List.of(second, name);
    }

    private static void giveBack(BlockingLeaseSet granted) {
        granted.checkHeld();
        granted.leases().forEach(lease -> lease.holdAtLeast(ofMinutes(0)));
        granted.close();
    }

    @ParameterizedTest
    @EnumSource
    void close_onAnInterruptedThread_releasesAndKeepsTheInterrupt(Side side) throws Exception {
        BlockingLease lease = side.locks().acquire(name);

        Thread.currentThread().interrupt();
        lease.close();
        lease.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(operator.isFree(name)).isTrue();
        assertFails("lost", lease::checkHeld);
    }

    @ParameterizedTest
    @EnumSource
    void close_afterALoss_throwsOnce_andReleasesTheOtherLeases(Side side) throws Exception {
        BlockingLeaseSet leases = side.locks().acquireAll(List.of(name, second), NOW);
        operator.breakLock(name);

        assertFails("lost", leases::close);

        assertThat(operator.isFree(second)).isTrue();
        leases.close();
        leases.get(name).close();
    }

    @ParameterizedTest
    @EnumSource
    void close_afterALoss_hidesNoFailureOfTheWork(Side side) {
        IOException failure = new IOException("disk full");

        assertThatThrownBy(() -> {
                    try (BlockingLease lease = side.locks().acquire(name)) {
                        operator.breakLock(lease.lock());
                        throw failure;
                    }
                })
                .isSameAs(failure);

        assertThat(failure.getSuppressed()).singleElement().asString().contains("was lost");
    }

    @ParameterizedTest
    @EnumSource
    void close_ofASetWithAClosedLease_isNoLoss(Side side) throws Exception {
        try (BlockingLeaseSet leases = side.locks().acquireAll(List.of(name, second), NOW)) {
            leases.get(name).close();
        }

        assertThat(List.of(name, second)).allMatch(operator::isFree);
    }

    @ParameterizedTest
    @EnumSource
    void lease_renewedDowngradedAndKept_showsAtTheService(Side side) throws Exception {
        try (BlockingLease lease = side.locks().acquire(name, NOW.withoutRenewal())) {
            lease.renew(ofMinutes(10));
            assertThat(lease.remaining()).isGreaterThan(ofMinutes(5));
            lease.downgrade();
            rival.acquire(name, NOW.shared()).close();
            lease.holdAtLeast(ofMinutes(10));
        }
        assertThat(rival.tryAcquire(name)).isEmpty();
        operator.breakLock(name);
    }

    @ParameterizedTest
    @EnumSource
    void withLocks_whoseWorkThrows_releasesAll(Side side) {
        IOException failure = new IOException("disk full");

        assertThatThrownBy(() -> side.locks().withLocks(List.of(second, name), NOW, leases -> {
                    assertThat(List.of(name, second)).noneMatch(operator::isFree);
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(List.of(name, second)).allMatch(operator::isFree);
    }

    @ParameterizedTest
    @EnumSource
    void withLocks_afterALoss_tellsListenersOffTheEventLoopAndFails(Side side) {
        CompletableFuture<Lease.Loss> early = new CompletableFuture<>();
        CompletableFuture<Lease.Loss> late = new CompletableFuture<>();

        assertFails(
                "lost",
                () -> side.locks().withLocks(List.of(name, second), NOW, leases -> {
                    leases.onLost(how -> {
                        side.locks().asLock(name + "/other").lock(); // Throws on an event loop.
                        side.locks().asLock(name + "/other").unlock();
                        early.complete(how);
                    });
                    operator.breakLock(second);
                    assertThat(early.get()).isEqualTo(Lease.Loss.BROKEN);
                    leases.get(second).onLost(late::complete);
                    assertThat(leases.get(name).isHeld()).isTrue();
                    return late.get();
                }));

        assertThat(late).isCompletedWithValue(Lease.Loss.BROKEN);
        assertThat(operator.isFree(name)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void calls_onAnEventLoop_areRefusedAndSayWhatToUse(Side side) {
        LeasedLock lock = side.locks().asLock(name);
        List<Callable<?>> calls = List.of(
                () -> side.locks().acquire(name),
                () -> side.locks().withLocks(List.of(name), NOW, leases -> 0),
                lock::tryLock,
                () -> lock.tryLock(1, TimeUnit.SECONDS),
                () -> BlockingClient.connect(member.http()));
        for (Callable<?> call : calls) {
            Promise<Object> outcome = Promise.promise();
            member.vertx().runOnContext(now -> {
                try {
                    outcome.complete(call.call());
                } catch (Exception refused) {
                    outcome.complete(refused);
                }
            });
            assertThat(TestCluster.await(outcome.future()))
                    .isInstanceOf(IllegalStateException.class)
                    .asString()
                    .containsPattern("is an event loop.*executeBlocking; here use (Locks|CarabinerClient)\\.");
        }
        assertThat(operator.isFree(name)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void withLock_onMoreWorkersThanVertxHas_runsAllInTurn(Side side) {
        Vertx vertx = member.vertx();
        List<Long> tokens = new ArrayList<>();
        Callable<Boolean> work = () -> side.locks().withLock(name, PATIENT, lease -> tokens.add(lease.token()));
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            all.add(vertx.executeBlocking(work, false));
            all.add(vertx.deployVerticle(
                            context -> Future.succeededFuture(work.call()),
                            new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
                    .compose(vertx::undeploy));
        }

        TestCluster.await(Future.all(all).<Void>mapEmpty());

        assertThat(tokens).hasSize(50).isSorted().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource
    void asLock_twiceByOneThread_isOneLockUntilTheLastUnlock(Side side) throws Exception {
        LeasedLock one = side.locks().asLock(name);
        LeasedLock other = side.locks().asLock(name);

        one.lock();
        other.lockInterruptibly();
        assertThat(other.tryLock()).isTrue();
        assertThat(one.tryLock(0, TimeUnit.SECONDS)).isTrue();
        assertThat(other.lease().token()).isEqualTo(one.lease().token());
        for (int i = 0; i < 4; i++) {
            assertThat(operator.isFree(name)).isFalse();
            other.unlock();
        }

        assertThat(operator.isFree(name)).isTrue();
        assertThatThrownBy(one::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(one::newCondition).isInstanceOf(UnsupportedOperationException.class);
    }

    @ParameterizedTest
    @EnumSource
    void asLock_heldByAnotherThread_isNeitherTakenNorUnlocked(Side side) throws Exception {
        LeasedLock lock = side.locks().asLock(name);
        assertThat(lock.tryLock(1, TimeUnit.NANOSECONDS)).isTrue();

        var _ = BlockingCall.start(() -> {
                    assertThat(lock.tryLock()).isFalse();
                    assertThat(lock.tryLock(Long.MIN_VALUE, TimeUnit.DAYS)).isFalse();
                    long before = System.nanoTime();
                    assertThat(lock.tryLock(100, TimeUnit.MILLISECONDS)).isFalse();
                    assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(100_000_000);
                    assertThatThrownBy(lock::lease).isInstanceOf(IllegalMonitorStateException.class);
                    return assertThatThrownBy(lock::unlock)
                            .isInstanceOf(IllegalMonitorStateException.class)
                            .hasMessageContaining("does not hold");
                })
                .result();

        lock.unlock();
        assertThat(operator.isFree(name)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void asLock_onAnInterruptedThread_throwsOnlyWhereTheJdkSaysSo(Side side) {
        LeasedLock lock = side.locks().asLock(name);

        Thread.currentThread().interrupt();
        assertThat(lock.tryLock()).isTrue();
        assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        Thread.currentThread().interrupt();
        lock.unlock();
        assertThatThrownBy(() -> lock.tryLock(0, TimeUnit.SECONDS)).isInstanceOf(InterruptedException.class);

        assertThat(Thread.interrupted()).isFalse();
        assertThat(operator.isFree(name)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void asLock_interruptedWhileWaiting_leavesTheQueueUnlessInLock(Side side) throws Exception {
        LeasedLock lock = side.locks().asLock(name);
        BlockingLease taken = rival.acquire(name);
        BlockingCall<Long> stubborn = BlockingCall.start(() -> {
            lock.lock();
            long token = lock.lease().token();
            lock.unlock();
            assertThat(Thread.interrupted()).isTrue();
            return token;
        });
        operator.awaitWaiting(name, 1);
        BlockingCall<Long> later = BlockingCall.start(() -> rival.withLock(name, PATIENT, BlockingLease::token));
        BlockingCall<Boolean> willing = BlockingCall.start(() -> lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS));
        operator.awaitWaiting(name, 3);

        stubborn.thread().interrupt();
        willing.thread().interrupt();

        assertThatThrownBy(willing::result).isInstanceOf(InterruptedException.class);
        assertThat(operator.document(name).getInteger("waiting")).isEqualTo(2);
        taken.close();
        assertThat(stubborn.result()).isLessThan(later.result());
    }

    @ParameterizedTest
    @EnumSource
    void asLock_afterALoss_saysSoAtEachUnlockAndCanBeLockedAnew(Side side) {
        LeasedLock lock = side.locks().asLock(name);
        lock.lock();
        lock.lock();

        operator.breakLock(name);
        BlockingLease lease = lock.lease();
        TestCluster.awaitUntil("the loss", () -> !lease.isHeld());

        assertFails("lost", lock::lock);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(lock::unlock)
                    .isInstanceOf(IllegalMonitorStateException.class)
                    .hasMessageContaining("was lost");
        }
        lock.lock();
        assertThat(lock.lease().token()).isGreaterThan(lease.token());
        lock.unlock();
    }

    @ParameterizedTest
    @EnumSource
    void asLock_ofAReaderThatAsksToWrite_isRefused(Side side) {
        LeasedLock reading = side.locks().asLock(name, NOW.shared());
        reading.lock();

        assertFails("conflict", side.locks().asLock(name)::lock);

        reading.unlock();
        assertThat(operator.isFree(name)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void asLock_unlockedAsAWriterWhileItReads_isDowngraded(Side side) throws Exception {
        LeasedLock writer = side.locks().asLock(name);
        LeasedLock reader = side.locks().asLock(name, NOW.shared());
        writer.lock();
        writer.lock();
        reader.lock();
        reader.lock();
        reader.unlock();
        writer.unlock();
        assertThat(rival.tryAcquire(name, NOW.shared())).isEmpty();

        writer.unlock();

        rival.acquire(name, NOW.shared().waitingFor(Duration.ofMinutes(1))).close();
        assertThat(rival.tryAcquire(name)).isEmpty();
        assertThatThrownBy(writer::lock).hasMessageContaining("would wait for itself");
        reader.unlock();
        rival.acquire(name, PATIENT).close();
    }

    @Test
    void asLock_ofOneNameAndMode_isEqual() {
        BlockingLocks locks = client.locks();

        assertThat(locks.asLock(name))
                .isEqualTo(locks.asLock(name, PATIENT))
                .hasSameHashCodeAs(locks.asLock(name, PATIENT))
                .isNotIn(locks.asLock(second), locks.asLock(name, NOW.shared()), rival.asLock(name));
    }

    @Test
    void asLock_ofAThreadThatHasEnded_staysHeld_withAWarning() throws Exception {
        LeasedLock lock = client.locks().asLock(name);
        CompletableFuture<BlockingLease> left = new CompletableFuture<>();
        try (Warnings warnings = Warnings.open()) {
            new Thread(
                            () -> {
                                lock.lock();
                                left.complete(lock.lease());
                            },
                            "forgetful")
                    .start();

            TestCluster.awaitUntil("the warning", () -> !warnings.with(name).isEmpty());

            assertThat(warnings.with(name)).singleElement().asString().contains("forgetful", "stays held");
            assertThat(rival.tryAcquire(name)).isEmpty();
            left.get().close();
        }
    }
}
