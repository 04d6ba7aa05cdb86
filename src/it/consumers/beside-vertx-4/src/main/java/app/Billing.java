package app;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingPartitionHandler;
import dev.carabiner.EntityType;
import dev.carabiner.LockOptions;
import dev.carabiner.Partitions;
import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.ClientOptions;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;

/** A verticle of Vert.x 4 that uses each part of the client, and prints what it sees. */
public final class Billing extends AbstractVerticle {
    private static final LockOptions WAITING = LockOptions.defaults().waitingForEver();

    /** The message of the entities that the test hosts. */
    public record Bill(String order) {}

    private final String address;
    private AsyncClient client;

    private Billing(String address) {
        this.address = address;
    }

    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(new Billing(args[0])).onFailure(Throwable::printStackTrace).eventually(() -> vertx.close());
    }

    @Override
    public void start(Promise<Void> started) {
        AsyncClient.connect(ClientOptions.of(address), task -> context.runOnContext(now -> task.run()))
                .thenCompose(connected -> {
                    client = connected;
                    return client.withLock("vertx-4/42", WAITING, lease -> bill(lease.token()));
                })
                .thenCompose(reply -> {
                    System.out.println("replied: " + reply + where());
                    System.out.println("blocking: " + failureOf(() -> client.blocking().acquire("vertx-4/42")));
                    return vertx.executeBlocking(this::block).toCompletionStage();
                })
                .thenCompose(blocked -> client.close())
                .whenComplete((closed, failure) -> started.handle(
                        failure == null ? Future.succeededFuture() : Future.failedFuture(failure)));
    }

    private CompletionStage<String> bill(long token) {
        System.out.println("works: " + new JsonObject().put("token", token) + where());
        return client.request(EntityType.of("vertx-4-bills", Bill.class, String.class), "alice", new Bill("42"));
    }

    private String where() {
        return Vertx.currentContext() == context ? " on the verticle's context" : " on " + Thread.currentThread();
    }

    private Void block() throws InterruptedException {
        System.out.println(
                "ending: " + failureOf(() -> client.blocking().acquire("vertx-4/42", WAITING.endingWithVerticle())));
        CountDownLatch running = new CountDownLatch(1);
        Partitions partitions = client.blocking().partitions("vertx-4", 1, new BlockingPartitionHandler() {
            @Override
            public void start(int partition, BlockingLease lease) {
                running.countDown();
            }

            @Override
            public void stop(int partition) {
                System.out.println("stopped partition " + partition);
            }
        });
        partitions.awaitReady();
        running.await();
        partitions.closeAndWait();
        System.out.println("left the partitions");
        return null;
    }

    private static String failureOf(Callable<?> call) {
        try {
            return "no failure but " + call.call();
        } catch (Exception failure) {
            return failure.getMessage();
        }
    }
}
