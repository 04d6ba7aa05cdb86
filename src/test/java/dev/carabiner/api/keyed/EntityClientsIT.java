package dev.carabiner.api.keyed;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityRefusal;
import dev.carabiner.EntityType;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.client.JavaScript;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.mapping.SampleMessage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls entities from the Java and the JavaScript client. */
@ExtendWith(VertxExtension.class)
final class EntityClientsIT {
    private static final EntityOptions OPTIONS =
            EntityOptions.defaults().withPartitions(12).withTtl(TestCluster.TIMEOUT);
    private static final EntityType<Integer, Integer> NUMBERS =
            EntityType.of("numbers", Integer.class, Integer.class).openToClients(Integer.class);

    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private volatile boolean running = true;

    /** Each key replies with how many messages it has had before, so a loss, a repeat or another order shows. */
    @Test
    void rollingRestart_ofHostsAndGateways_failsNoRequest_andKeepsTheirOrder(Vertx vertx) throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start()) {
            cluster.all().forEach(this::host);
            CarabinerClient client = await(CarabinerClient.connect(
                    vertx,
                    ClientOptions.of(cluster.urls().toArray(String[]::new)).withSilence(TestCluster.TIMEOUT)));
            Process node = startNode("count", cluster);
            try {
                Future<?> callers = vertx.timer(1)
                        .compose(onOneContext -> Future.all(IntStream.range(0, 16)
                                .mapToObj(key -> call(client.entities(NUMBERS), "java-" + key))
                                .toList()));
                TestCluster.awaitUntil("Node", () -> counts.containsKey("node-0"));
                for (int turn = 0; turn < 6; turn++) {
                    int goal = handled() + 8_500;
                    TestCluster.awaitUntil("more requests", () -> handled() >= goal || callers.isComplete());
                    await(cluster.member(turn % 3).close());
                    cluster.restart(turn % 3);
                    host(cluster.member(turn % 3));
                }
                running = false;
                await(callers.<Void>mapEmpty());
                assertSucceeds(node);
                assertThat(handled()).isGreaterThan(50_000);
            } finally {
                node.destroyForcibly();
            }
        }
    }

    @Test
    void stop_ofAGateway_movesLeasesAtOnce_andAwaitsSlowHandlers(Vertx vertx) throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start()) {
            Promise<Integer> slow = Promise.promise();
            await(cluster.member(0)
                    .keyed()
                    .entities(
                            NUMBERS,
                            OPTIONS,
                            context -> Future.succeededFuture(number -> {
                                counts.merge(context.key(), 1, Integer::sum);
                                return slow.future();
                            }))
                    .ready());
            CarabinerClient client = await(CarabinerClient.connect(
                    vertx, ClientOptions.of(cluster.urls().get(1)).discoveringMembers()));
            Lease lease =
                    await(client.locks().acquire("held", LockOptions.defaults().waitingFor(TestCluster.TIMEOUT)));
            Optional<URI> first = client.member();
            Future<Integer> reply = client.entities(NUMBERS).request("slow", 0);
            TestCluster.awaitUntil("the handler", () -> handled() == 1);

            Future<Void> stopped = cluster.member(1).close();
            TestCluster.awaitUntil("the move", () -> !client.member().equals(first));
            await(lease.renew().compose(renewed -> vertx.timer(2_500)));
            slow.complete(7);

            assertThat(await(reply)).isEqualTo(7);
            await(stopped.eventually(client::close));
        }
    }

    @Test
    void values_ofEveryKind_returnFromJavaScriptUnchanged() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            Random random = new Random(1);
            AtomicReference<SampleMessage> last = new AtomicReference<>(new SampleMessage.Ping());
            TypedEntity<SampleMessage, SampleMessage> echo = message -> message.equals(last.get())
                    ? Future.succeededFuture(last.updateAndGet(old -> SampleMessage.any(random, 3)))
                    : Future.failedFuture(new EntityRefusal(message + " was " + last));
            await(cluster.member(0)
                    .keyed()
                    .entities(
                            EntityType.of("samples", SampleMessage.class, SampleMessage.class)
                                    .openToClients(SampleMessage.class),
                            OPTIONS,
                            context -> Future.succeededFuture(echo))
                    .ready());

            assertSucceeds(startNode("echo", cluster));
        }
    }

    private void host(Carabiner member) {
        await(member.keyed()
                .entities(
                        NUMBERS,
                        OPTIONS,
                        context -> Future.succeededFuture(number ->
                                member.vertx().timer(5).map(later -> counts.merge(context.key(), 1, Integer::sum) - 1)))
                .ready());
    }

    private int handled() {
        return counts.values().stream().mapToInt(count -> count).sum();
    }

    private Future<?> call(TypedEntities<Integer, Integer> numbers, String key) {
        AtomicInteger next = new AtomicInteger();
        return Future.all(Stream.generate(() -> Future.<Void>future(done -> repeat(numbers, key, next, done)))
                .limit(4)
                .toList());
    }

    private void repeat(TypedEntities<Integer, Integer> numbers, String key, AtomicInteger next, Promise<Void> done) {
        if (!running) {
            done.complete();
            return;
        }
        int number = next.getAndIncrement();
        numbers.request(key, number)
                .map(reply -> assertThat(reply).as(key).isEqualTo(number))
                .onComplete(right -> repeat(numbers, key, next, done), done::fail);
    }

    private static Process startNode(String task, ThreeMembers cluster) throws IOException {
        return JavaScript.start("entity-caller.js", task, String.join(",", cluster.urls()));
    }

    private static void assertSucceeds(Process node) throws Exception {
        node.getOutputStream().close();
        assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .containsPattern("sent [1-9]");
        assertThat(node.waitFor()).isZero();
    }
}
