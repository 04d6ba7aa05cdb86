package dev.carabiner.api.locks;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the counters through the gateways of real members. */
@ExtendWith(VertxExtension.class)
final class CountersIT {
    private static ThreeMembers cluster;
    private static Vertx vertx;

    private final List<CarabinerClient> clients = new ArrayList<>();
    private final Queue<Long> counts = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger callers = new AtomicInteger();
    private volatile boolean counting = true;

    @BeforeAll
    static void start(Vertx unclustered) throws Exception {
        vertx = unclustered;
        cluster = ThreeMembers.start();
    }

    @AfterEach
    void disconnect() {
        counting = false;
        clients.forEach(client -> await(client.close()));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    void everyGateway_reachesTheCounterOfTheMembers_withAllItsBits() throws Exception {
        CarabinerClient client = connect(cluster.urls());
        JsonObject swap = JsonObject.of("counter", "a/b", "expected", Long.MIN_VALUE + 1, "value", Long.MAX_VALUE - 2);
        JsonObject onTheBus = JsonObject.of("op", "counter.add", "args", JsonObject.of("counter", "a/b", "delta", 1));
        HttpRequest post = HttpRequest.newBuilder(URI.create(cluster.member(1).http() + "/v1/counters/a%2Fb/add"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"delta\":" + Long.MIN_VALUE + "}"))
                .build();

        assertThat(HttpClient.newHttpClient()
                        .send(post, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"value\":" + Long.MIN_VALUE);
        assertThat(await(increment(client, "a/b"))).isEqualTo(Long.MIN_VALUE + 1);
        assertThat(await(client.call("counter.compareAndSet", swap))).isEqualTo(JsonObject.of("set", true));
        assertThat(await(client.call("counter.compareAndSet", swap))).isEqualTo(JsonObject.of("set", false));
        assertThat(await(cluster.member(2).vertx().eventBus().<JsonObject>request("carabiner", onTheBus))
                        .body()
                        .getLong("value"))
                .isEqualTo(Long.MAX_VALUE - 1);
        assertThat(await(get(client, "a/b"))).isEqualTo(Long.MAX_VALUE - 1);
        assertThat(await(cluster.member(0)
                        .vertx()
                        .sharedData()
                        .getCounter("a/b")
                        .<Long>compose(counter -> counter.get())))
                .isEqualTo(Long.MAX_VALUE - 1);
    }

    @Test
    void add_withAnInvalidName_namesTheFieldAndTheValue() {
        assertThat(failureOf(increment(connect(cluster.urls()), "..")))
                .hasMessageStartingWith("counter: \"..\" (expected: 1 to 512 bytes");
    }

    @Test
    void add_whoseResponseIsCutOff_failsAsUnknown_andCountsOnce() {
        AtomicBoolean cutting = new AtomicBoolean(true);
        NetClient dialer = vertx.createNetClient();
        int port = URI.create(cluster.member(0).http()).getPort();
        NetServer relay = await(vertx.createNetServer()
                .connectHandler(near -> {
                    near.pause();
                    dialer.connect(port, "127.0.0.1").onSuccess(far -> relay(near, far, cutting));
                })
                .listen(0, "127.0.0.1"));
        CarabinerClient client = connect(List.of("http://127.0.0.1:" + relay.actualPort()));

        assertThat(failureOf(increment(client, "cut")))
                .hasFieldOrPropertyWithValue("code", ErrorCode.INTERNAL)
                .hasMessageContaining("may or may not");
        assertThat(await(get(client, "cut"))).isEqualTo(1);
    }

    /** Each member stops once, so the leader does too, and so does the member of each client. */
    @Test
    void rollingRestart_underLoad_failsNoCall_andCountsEachOnce() throws Exception {
        for (int i = 0; i < 3; i++) {
            CarabinerClient client = connect(cluster.urls());
            for (int caller = 0; caller < 4; caller++) {
                callers.incrementAndGet();
                keepCounting(client);
            }
        }

        for (int i = 0; i < 3; i++) {
            int before = counts.size();
            awaitUntil("further counts", () -> counts.size() > before + 100);
            await(cluster.member(i).close());
            cluster.restart(i);
            CarabinerClient restarted = connect(List.of(cluster.member(i).http()));
            awaitUntil(
                    "a whole cluster",
                    () -> await(restarted.call("cluster.get", JsonObject.of()))
                            .getJsonObject("raft")
                            .getString("state")
                            .startsWith("whole"));
        }
        counting = false;
        awaitUntil("the last responses", () -> callers.get() == 0);

        assertThat(failures).isEmpty();
        assertThat(counts.stream().distinct().count()).isEqualTo(counts.size());
        assertThat(await(get(clients.get(0), "rolling"))).isEqualTo(counts.size());
    }

    private void keepCounting(CarabinerClient client) {
        if (!counting) {
            callers.decrementAndGet();
            return;
        }
        increment(client, "rolling")
                .onSuccess(counts::add)
                .compose(count -> get(client, "rolling"))
                .onFailure(failures::add)
                .onComplete(done -> vertx.setTimer(5, later -> keepCounting(client)));
    }

    /** Passes on all bytes, but closes the connection in place of the first value of a counter. */
    private static void relay(NetSocket near, NetSocket far, AtomicBoolean cutting) {
        far.handler(bytes -> {
            boolean cuts = bytes.toString().contains("\"value\"") && cutting.getAndSet(false);
            (cuts ? near.close() : near.write(bytes)).onFailure(gone -> {});
        });
        near.pipeTo(far).onFailure(gone -> {});
    }

    private CarabinerClient connect(List<String> urls) {
        CarabinerClient client = await(CarabinerClient.connect(
                vertx, ClientOptions.of(urls.toArray(String[]::new)).withSilence(TestCluster.TIMEOUT)));
        clients.add(client);
        return client;
    }

    private static Future<Long> increment(CarabinerClient client, String counter) {
        return client.call("counter.add", JsonObject.of("counter", counter, "delta", 1))
                .map(result -> result.getLong("value"));
    }

    private static Future<Long> get(CarabinerClient client, String counter) {
        return client.call("counter.get", JsonObject.of("counter", counter)).map(result -> result.getLong("value"));
    }

    private static Throwable failureOf(Future<Long> call) {
        return await(call.<Throwable>map(value -> new AssertionError("succeeded: " + value))
                .otherwise(cause -> cause));
    }
}
