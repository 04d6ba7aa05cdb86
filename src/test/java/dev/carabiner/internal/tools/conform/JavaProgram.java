package dev.carabiner.internal.tools.conform;

import dev.carabiner.EntityType;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the tasks of the conformance kit with the Java client. */
final class JavaProgram {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String kit;

    JavaProgram(String kit) {
        this.kit = kit;
    }

    /** Ends when there is no further task. */
    void run() throws IOException, InterruptedException {
        // One event loop, so that the program can stop all of the client. No warnings if it does.
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setBlockedThreadCheckInterval(60_000));
        try {
            for (HttpResponse<String> task = get("/task"); task.statusCode() == 200; task = get("/task")) {
                carryOut(vertx, new JsonObject(task.body()));
            }
        } finally {
            TestCluster.await(vertx.close());
        }
    }

    private void carryOut(Vertx vertx, JsonObject task) throws InterruptedException {
        CarabinerClient client = TestCluster.await(CarabinerClient.connect(
                vertx, ClientOptions.of(kit).withCredential("conform").discoveringMembers()));
        String topic = "lock:" + task.getString("lock");
        client.call("watch.start", new JsonObject().put("topics", new JsonArray().add(topic)))
                .onFailure(refused -> {});
        CompletableFuture<Void> work = CompletableFuture.runAsync(() -> hold(vertx, client, task));
        try {
            work.get(task.getLong("close", 60_000L), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException over) {
            // The task says when to close the client, whatever it has got.
        }
        TestCluster.await(client.close());
    }

    private void hold(Vertx vertx, CarabinerClient client, JsonObject task) {
        LockOptions options = LockOptions.defaults()
                .withTtl(Duration.ofMillis(task.getLong("ttl")))
                .waitingFor(Duration.ofMillis(task.getLong("wait")));
        Lease lease;
        try {
            lease = await(client.locks().acquire(task.getString("lock"), options));
        } catch (ExecutionException refused) {
            report("failed");
            return;
        }
        report("held?token=" + lease.token());
        if (task.containsKey("entity")) {
            client.entities(EntityType.of(task.getString("entity"), Integer.class, Integer.class))
                    .request("key", 1)
                    .onFailure(unknown -> {});
        }
        try {
            if (task.containsKey("pause")) {
                pause(vertx, task.getLong("pause"));
            }
            if (!lease.isHeld()) {
                report("lost");
                return;
            }
            lease.lost().toCompletionStage().toCompletableFuture().get(task.getLong("hold"), TimeUnit.MILLISECONDS);
            report("lost");
        } catch (TimeoutException done) {
            report("released");
            lease.release()
                    .otherwiseEmpty()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (ExecutionException | InterruptedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Stops the client, as a pause of its process does. */
    private static void pause(Vertx vertx, long millis) throws InterruptedException {
        CountDownLatch over = new CountDownLatch(1);
        vertx.runOnContext(now -> {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException impossible) {
                throw new AssertionError(impossible);
            }
            over.countDown();
        });
        over.await();
    }

    private static <T> T await(Future<T> future) throws ExecutionException {
        try {
            return future.toCompletionStage().toCompletableFuture().get();
        } catch (InterruptedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private void report(String what) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(kit + "/report/" + what))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create(kit + path)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
