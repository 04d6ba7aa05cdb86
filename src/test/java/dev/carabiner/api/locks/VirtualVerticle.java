package dev.carabiner.api.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingCall;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.Carabiner;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A program of {@link VirtualThreadsIT}: the tasks of a verticle with virtual threads use blocking locks. */
public final class VirtualVerticle {
    private static final String NAME = "a";
    private static final LockOptions PATIENT = LockOptions.defaults().waitingForEver();

    private final Carabiner member;
    private final BlockingLocks locks;
    private final LockOperator operator;
    private final Context verticle;

    private VirtualVerticle(Carabiner member, BlockingLocks locks) {
        this.member = member;
        this.locks = locks;
        this.operator = new LockOperator(member);
        Promise<Context> started = Promise.promise();
        this.verticle = TestCluster.await(member.vertx()
                .deployVerticle(
                        context -> Future.succeededFuture(started.tryComplete(context)),
                        new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD))
                .compose(id -> started.future()));
    }

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            Thread.currentThread().getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        Carabiner member = ThreeMembers.start(1, 0, Map.of()).member(0);
        try (BlockingClient client = BlockingClient.connect(member.http())) {
            for (BlockingLocks locks : List.of(member.locks().blocking(), client.locks())) {
                VirtualVerticle checks = new VirtualVerticle(member, locks);
                checks.tasksWaitForEachOther();
                checks.interruptsLeaveTheVerticleRunning();
                checks.undeploymentEndsAWait();
            }
        }
        System.exit(0);
    }

    private <T> BlockingCall<T> task(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        verticle.runOnContext(now -> {
            thread.complete(Thread.currentThread());
            task.run();
        });
        return new BlockingCall<>(thread.get(1, TimeUnit.MINUTES), task);
    }

    private void tasksWaitForEachOther() throws Exception {
        List<BlockingCall<Long>> tasks = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            tasks.add(task(() -> locks.withLock(NAME, PATIENT, lease -> {
                member.vertx().timer(1).await();
                return lease.token();
            })));
        }
        List<Long> tokens = new ArrayList<>();
        for (BlockingCall<Long> task : tasks) {
            tokens.add(task.result());
        }
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    private void interruptsLeaveTheVerticleRunning() throws Exception {
        BlockingLease taken = locks.acquire(NAME);
        BlockingCall<BlockingLease> willing = task(() -> locks.acquire(NAME));
        BlockingCall<Boolean> stubborn = task(() -> {
            LeasedLock lock = locks.asLock(NAME);
            lock.lock();
            try {
                return Thread.interrupted();
            } finally {
                lock.unlock();
            }
        });
        operator.awaitWaiting(NAME, 2);

        willing.thread().interrupt();
        stubborn.thread().interrupt();

        assertThatThrownBy(willing::result).isInstanceOf(InterruptedException.class);
        assertThat(task(() -> locks.tryAcquire(NAME)).result()).isEmpty();
        taken.close();
        assertThat(stubborn.result()).isTrue();
        assertThat(task(() -> locks.withLock(NAME, PATIENT, BlockingLease::isHeld))
                        .result())
                .isTrue();
    }

    private void undeploymentEndsAWait() throws Exception {
        BlockingLease taken = locks.acquire(NAME);
        BlockingCall<Boolean> waiter = task(() -> {
            locks.asLock(NAME).lock();
            return true;
        });
        operator.awaitWaiting(NAME, 1);

        TestCluster.await(member.vertx().undeploy(verticle.deploymentID()));

        assertThatThrownBy(waiter::result).isInstanceOf(LockException.class).hasMessageContaining("undeployed");
        taken.close();
        assertThat(operator.isFree(NAME)).isTrue();
    }
}
