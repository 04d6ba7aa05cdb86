package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TaskSuspensionTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context verticle = ((VertxInternal) vertx).createVirtualThreadContext();

    @AfterEach
    void close() {
        TestCluster.await(vertx.close());
    }

    @Test
    void interrupt_whileAnotherTaskRuns_resumesTheTaskOnce() throws Exception {
        CompletableFuture<Thread> suspended = new CompletableFuture<>();
        CompletableFuture<Void> otherRuns = new CompletableFuture<>();
        AtomicBoolean waitIsOver = new AtomicBoolean();
        FutureTask<Boolean> interrupted = new FutureTask<>(() -> {
            suspended.complete(Thread.currentThread());
            TaskSuspension.suspendDuring(() -> {
                otherRuns.join();
                Thread.currentThread().interrupt();
                waitIsOver.set(true);
            });
            return Thread.interrupted();
        });

        verticle.runOnContext(_ -> interrupted.run());
        verticle.runOnContext(_ -> {
            otherRuns.complete(null);
            TestCluster.awaitUntil(
                    "the first task waits for its turn",
                    () -> interrupted.isDone()
                            || (waitIsOver.get() && suspended.join().getState() == Thread.State.WAITING));
        });

        assertThat(interrupted.get(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        Promise<String> later = Promise.promise();
        verticle.runOnContext(_ -> later.complete("ran"));
        assertThat(TestCluster.await(later.future())).isEqualTo("ran");
    }
}
