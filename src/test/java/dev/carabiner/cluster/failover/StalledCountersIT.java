package dev.carabiner.cluster.failover;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.DurableNodes;
import dev.carabiner.LockOptions;
import dev.carabiner.Platform;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Suspends the processes of members while each of them serves changes of a counter. */
@Tag("alone")
@ExtendWith(VertxExtension.class)
final class StalledCountersIT {
    private static final Duration STALL = Duration.ofMillis(2_500);
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private static DurableNodes nodes;
    private static Vertx vertx;

    private final List<CarabinerClient> clients = new ArrayList<>();
    private final Queue<Long> counts = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger callers = new AtomicInteger();
    private volatile boolean counting = true;

    @BeforeAll
    static void start(Vertx unclustered, @TempDir Path folder) {
        Platform.assumeSignals();
        vertx = unclustered;
        nodes = new DurableNodes(folder);
        nodes.start(0, 1, 2);
    }

    @AfterEach
    void disconnect() {
        counting = false;
        clients.forEach(client -> await(client.close()));
    }

    @AfterAll
    static void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "all"})
    void stall_failsNoChange_andCountsEachOnce(String who) throws Exception {
        nodes.awaitWhole();
        HttpClient http = vertx.createHttpClient();
        List<Runnable> loads = new ArrayList<>();
        for (int member : ALL) {
            String url = nodes.at(member).url();
            ClientOptions options = ClientOptions.of(url).discoveringMembers();
            CarabinerClient plain = connect(options);
            // These two leave their member during the stall: for its silence, and for a late renewal.
            CarabinerClient impatient = connect(options.withSilence(Duration.ofSeconds(2)));
            CarabinerClient holder = connect(options);
            LockOptions brief = LockOptions.defaults().withTtl(Duration.ofSeconds(3));
            assertThat(await(holder.locks().acquire(who + member, brief))).isNotNull();
            loads.add(() -> {
                startCaller("HTTP", () -> increment(http, url, who));
                startCaller("client", () -> increment(plain, who));
                startCaller("impatient", () -> increment(impatient, who));
                startCaller("holder", () -> increment(holder, who));
            });
        }
        loads.forEach(Runnable::run);
        awaitUntil("counts", () -> counts.size() > 100);

        stall(who.equals("all") ? ALL : List.of(nodes.leader()));
        int before = counts.size();
        awaitUntil("further counts", () -> counts.size() > before + 100);
        counting = false;
        awaitUntil("the last responses", () -> callers.get() == 0);

        assertThat(failures).isEmpty();
        assertThat(counts).doesNotHaveDuplicates();
        assertThat(await(increment(clients.get(0), who))).isEqualTo(counts.size() + 1);
    }

    private CarabinerClient connect(ClientOptions options) {
        CarabinerClient client = await(CarabinerClient.connect(vertx, options));
        clients.add(client);
        return client;
    }

    private void startCaller(String way, Supplier<Future<Long>> change) {
        callers.incrementAndGet();
        keepCounting(way, change);
    }

    private void keepCounting(String way, Supplier<Future<Long>> change) {
        if (!counting) {
            callers.decrementAndGet();
            return;
        }
        change.get()
                .onSuccess(counts::add)
                .onFailure(failure -> failures.add(way + ": " + failure.getMessage()))
                .onComplete(done -> vertx.setTimer(1, later -> keepCounting(way, change)));
    }

    private static Future<Long> increment(CarabinerClient client, String counter) {
        return client.call("counter.add", JsonObject.of("counter", counter, "delta", 1))
                .map(result -> result.getLong("value"));
    }

    private static Future<Long> increment(HttpClient http, String url, String counter) {
        RequestOptions post = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(url + "/v1/counters/" + counter + "/add");
        return http.request(post)
                .compose(request -> request.send("{\"delta\":1}").compose(HttpClientResponse::body))
                .map(body -> body.toJsonObject())
                .compose(body -> body.containsKey("value")
                        ? Future.succeededFuture(body.getLong("value"))
                        : Future.failedFuture(body.encode()));
    }

    private static void stall(List<Integer> members) throws Exception {
        for (int member : members) {
            nodes.process(member).signal("STOP");
        }
        long wakeNanos = System.nanoTime() + STALL.toNanos();
        awaitUntil("the end of the stall", () -> System.nanoTime() - wakeNanos >= 0);
        for (int member : members) {
            nodes.process(member).signal("CONT");
        }
    }
}
