package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.AsyncLease;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException;
import dev.carabiner.LockException;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests {@link AsyncClient} on real threads. {@code HolderAsyncLocksTest} has the interleavings. */
@ExtendWith({VertxExtension.class, SharedMembers.class})
@Tag("core")
final class AsyncClientIT {
    private static final LockOptions WAITING = LockOptions.defaults().waitingForEver();

    private final String name = "a" + UUID.randomUUID();
    private final ThreeMembers cluster;
    private final LockOperator operator;
    private final AsyncClient client;

    AsyncClientIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.operator = new LockOperator(cluster.member(0));
        this.client = await(AsyncClient.connect(ClientOptions.of(cluster.urls().get(1)), Runnable::run));
    }

    @AfterEach
    void close() {
        await(client.close());
    }

    @Test
    void work_thatBlocksADirectExecutor_delaysNoRenewal() {
        AsyncLease other = await(client.acquire(name + "/other", WAITING));

        String thread = await(client.withLock(name, WAITING, lease -> {
            await(other.renew());
            return CompletableFuture.completedFuture(Thread.currentThread().getName());
        }));

        assertThat(thread).isEqualTo("carabiner-stage");
        assertThat(operator.isFree(name)).isTrue();
        await(other.release());
    }

    @Test
    void timeout_ofTheStage_endsTheWaitAtTheMembers() {
        AsyncLease first = await(client.acquire(name, WAITING));
        CompletableFuture<AsyncLease> second = client.acquire(name, WAITING).toCompletableFuture();
        operator.awaitWaiting(name, 1);

        var _ = second.orTimeout(1, TimeUnit.MILLISECONDS);

        operator.awaitWaiting(name, 0);
        await(first.release());
        assertThat(operator.isFree(name)).isTrue();
    }

    @Test
    void withExecutor_completesThere_andCloseFromTheWorkWaitsForIt() throws InterruptedException {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

        CompletableFuture<Boolean> worked = client.withExecutor(tasks::add)
                .withLock(name, WAITING, lease -> {
                    await(client.close());
                    return CompletableFuture.completedFuture(lease.isHeld());
                })
                .toCompletableFuture();

        Objects.requireNonNull(tasks.poll(60, TimeUnit.SECONDS)).run();
        assertThat(worked).isNotDone();
        Objects.requireNonNull(tasks.poll(60, TimeUnit.SECONDS)).run();
        assertThat(worked).isCompletedWithValue(true);
        awaitUntil("the lock is free", () -> operator.isFree(name));
    }

    @Test
    void request_fromAWorkerThatWaitsForIt_getsTheReply_andFailsAfterTheClose(Vertx vertx) {
        EntityType<String, String> type =
                EntityType.of(name, String.class, String.class).openToClients(String.class);
        TypedEntities<String, String> host = cluster.member(0)
                .keyed()
                .entities(
                        type,
                        EntityOptions.defaults().withPartitions(1),
                        context -> Future.succeededFuture(text -> Future.succeededFuture(text + "!")));
        TestCluster.await(host.ready());

        try (BlockingClient blocking = BlockingClient.connect(cluster.urls().get(1))) {
            String unusedId = TestCluster.await(vertx.deployVerticle(
                    context -> {
                        assertThat(await(client.request(type, "key", "async"))).isEqualTo("async!");
                        assertThat(blocking.request(type, "key", "blocking")).isEqualTo("blocking!");
                        return Future.succeededFuture();
                    },
                    new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        } finally {
            TestCluster.await(host.close());
        }

        await(client.close());
        assertThat(failure(client.request(type, "key", "late"))).isInstanceOf(KeyedException.class);
    }

    @Test
    void connect_refused_failsWithTheCode(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.refuse(401);

        Throwable failure = failure(AsyncClient.connect(ClientOptions.of(member.url()), () -> "secret", Runnable::run));

        assertThat(((LockException) failure).code()).isEqualTo("unauthenticated");
        assertThat(member.credentials()).contains("Bearer secret");
    }

    @Test
    void connect_cancelledBeforeTheExecutorTakesTheClient_closesIt(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        CompletableFuture<AsyncClient> stage =
                AsyncClient.connect(ClientOptions.of(member.url()), tasks::add).toCompletableFuture();
        awaitUntil("the client is connected", () -> !tasks.isEmpty());

        stage.cancel(false);

        awaitUntil("its socket ends", () -> !member.closes().isEmpty());
    }

    private static Throwable failure(CompletionStage<?> stage) {
        return await(stage.handle((result, failure) -> failure));
    }

    @CanIgnoreReturnValue
    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .copy()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }
}
