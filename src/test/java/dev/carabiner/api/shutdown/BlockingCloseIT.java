package dev.carabiner.api.shutdown;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingCall;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what becomes of blocked threads and their leases when their member, client or Vert.x closes. */
@ExtendWith(SharedMembers.class)
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // When and whether to unlock is what these tests are about.
final class BlockingCloseIT {
    private static final LockOptions NOW = LockOptions.defaults();

    private final String name = "closing/" + UUID.randomUUID();
    private Carabiner shared;

    enum Closing {
        BLOCKING_CLIENT,
        CLIENT,
        VERTX_OF_CLIENT,
        MEMBER,
        VERTX_OF_MEMBER
    }

    /** @param close returns when the future of the close has completed */
    private record Opened(BlockingLocks locks, Vertx vertx, LockOperator operator, Runnable close) {}

    @BeforeEach
    void find(ThreeMembers cluster) {
        shared = cluster.member(0);
    }

    private Opened open(Closing what) throws Exception {
        LockOperator operator = new LockOperator(shared);
        if (what == Closing.BLOCKING_CLIENT) {
            BlockingClient client = BlockingClient.connect(shared.http());
            return new Opened(client.locks(), shared.vertx(), operator, client::close);
        }
        if (what == Closing.CLIENT || what == Closing.VERTX_OF_CLIENT) {
            Vertx vertx = Vertx.vertx();
            CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, shared.http()));
            return new Opened(client.locks().blocking(), vertx, operator, () -> {
                if (what == Closing.CLIENT) {
                    TestCluster.await(client.close());
                }
                TestCluster.await(vertx.close());
            });
        }
        Carabiner member = ThreeMembers.start(1, 0, Map.of()).member(0);
        return new Opened(
                member.locks().blocking(),
                member.vertx(),
                new LockOperator(member),
                () -> TestCluster.await(
                        what == Closing.MEMBER ? member.close() : member.vertx().close()));
    }

    @ParameterizedTest
    @EnumSource
    void close_wakesAllWaiters_andWaitsForAllWork(Closing what) throws Exception {
        Opened opened = open(what);
        BlockingLocks locks = opened.locks();
        BlockingLease lease = locks.acquire(name);
        LeasedLock lock = locks.asLock(name + "/lock");
        lock.lock();
        BlockingCall<Boolean> waiter = BlockingCall.start(() -> lockFails(locks));
        CompletableFuture<Boolean> worker = new CompletableFuture<>();
        Future<String> deployed = opened.vertx()
                .deployVerticle(
                        context -> {
                            context.runOnContext(now -> worker.complete(lockFails(locks)));
                            return Future.succeededFuture();
                        },
                        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER));
        opened.operator().awaitWaiting(name, 2);

        BlockingCall<Boolean> closing = locks.withLocks(List.of(name + "/a", name + "/b"), NOW, leases -> {
            BlockingCall<Boolean> begun = BlockingCall.start(() -> {
                opened.close().run();
                return true;
            });
            assertThat(waiter.result()).isTrue();
            assertThat(worker.get()).isTrue();
            leases.get(name + "/a").renew(Duration.ofMinutes(1));
            return begun;
        });
        lease.renew(Duration.ofMinutes(1));
        lease.close();
        lock.lease().renew(Duration.ofMinutes(1));
        assertThat(closing.task()).isNotDone();
        lock.unlock();

        assertThat(closing.result()).isTrue();
        assertThat(lockFails(locks)).isTrue();
        lease.close();
        if (what == Closing.BLOCKING_CLIENT) {
            TestCluster.await(shared.vertx().undeploy(deployed.result()));
        }
    }

    private boolean lockFails(BlockingLocks locks) {
        assertFails("unavailable", locks.asLock(name)::lock);
        return true;
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCKING_CLIENT", "MEMBER"})
    void close_calledByWork_returnsWhileTheWorkKeepsItsLease(Closing what) throws Exception {
        Opened opened = open(what);

        opened.locks().withLock(name, NOW.waitingForEver(), lease -> {
            opened.close().run();
            lease.renew(Duration.ofMinutes(1));
            return lease;
        });

        opened.close().run();
        assertThat(lockFails(opened.locks())).isTrue();
    }

    @Test
    void close_calledUnderAHeldLock_returnsWhileTheThreadKeepsItsLease() {
        BlockingClient client = BlockingClient.connect(shared.http());
        LeasedLock earlier = client.locks().asLock(name + "/earlier");
        LeasedLock lock = client.locks().asLock(name);
        earlier.lock();
        lock.lock();
        earlier.unlock();

        client.close();

        assertThat(lock.lease().isHeld()).isTrue();
        lock.unlock();
        client.close();
        assertThat(lockFails(client.locks())).isTrue();
        assertThat(new LockOperator(shared).isFree(name)).isTrue();
    }

    @Test
    void close_withALeaseThatStaysOpen_tellsItsLossAndLeavesItToExpire() throws Exception {
        BlockingClient client = BlockingClient.connect(shared.http());
        BlockingLease lease = client.locks().acquire(name, NOW.withTtl(Duration.ofMinutes(5)));
        CompletableFuture<Lease.Loss> loss = new CompletableFuture<>();
        lease.onLost(loss::complete);

        client.close();

        assertThat(loss).isCompletedWithValue(Lease.Loss.GONE);
        assertFails("lost", lease::checkHeld);
        assertFails("lost", lease::close);
        assertThat(new LockOperator(shared).isFree(name)).isFalse();
        new LockOperator(shared).breakLock(name);
    }

    @Test
    void client_inAWorkerVerticleOfAnotherVertx_connectsAndCloses() {
        String id = TestCluster.await(shared.vertx()
                .deployVerticle(
                        context -> {
                            try (BlockingClient client = BlockingClient.connect(shared.http());
                                    BlockingLease lease = client.locks().acquire(name)) {
                                return Future.succeededFuture(lease.token());
                            }
                        },
                        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));

        TestCluster.await(shared.vertx().undeploy(id));
        assertThat(new LockOperator(shared).isFree(name)).isTrue();
    }
}
