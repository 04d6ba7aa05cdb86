package dev.carabiner.api.keyed;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityContext;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException;
import dev.carabiner.KeyedMessage;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.Warnings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests entities whose code is slow, fails, or calls other entities. */
@ExtendWith(SharedMembers.class)
final class TroubledEntitiesIT {
    /** Its leases outlast a stall of the machine. */
    private static final EntityOptions ONE =
            EntityOptions.defaults().withPartitions(1).withTtl(TestCluster.TIMEOUT);

    private static final DeliveryOptions SOON = new DeliveryOptions().setSendTimeout(20_000);

    private final ThreeMembers cluster;
    private final String name = UUID.randomUUID().toString();
    private final Entities sender;
    private final Promise<Integer> turnsBeforeATimer = Promise.promise();
    private final List<Entities> hosts = new CopyOnWriteArrayList<>();

    TroubledEntitiesIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.sender = cluster.member(2).keyed().entities(name);
    }

    @AfterEach
    void closeHosts() {
        hosts.forEach(host -> await(host.close()));
    }

    @CanIgnoreReturnValue
    private Entities host(int member, EntityOptions options, Function<String, Entity> factory) {
        Entities host = cluster.member(member)
                .keyed()
                .entities(name, options, (key, lease) -> Future.succeededFuture(factory.apply(key)));
        hosts.add(host);
        await(host.ready());
        return host;
    }

    private Entities at(int member) {
        return cluster.member(member).keyed().entities(name);
    }

    private static Future<Void> pause(long millis) {
        return Vertx.currentContext().owner().timer(millis);
    }

    private static Throwable failureOf(Future<?> call) {
        return await(call.transform(outcome -> Future.succeededFuture(outcome.cause())));
    }

    private static Entity closing(Entity handler, Supplier<Future<?>> close) {
        return new Entity() {
            @Override
            public Future<?> handle(KeyedMessage<Object> message) {
                return handler.handle(message);
            }

            @Override
            public Future<?> close() {
                return close.get();
            }
        };
    }

    /** Keeps one request of each of so many keys in flight, until the future completes. */
    private Future<?> trafficUntil(Future<?> end, int keys, Object body) {
        return Future.all(IntStream.range(0, keys)
                .mapToObj(key -> Future.<Void>future(done -> ask("key-" + key, body, end, done)))
                .toList());
    }

    private void ask(String key, Object body, Future<?> end, Promise<Void> done) {
        if (end.isComplete()) {
            done.complete();
        } else {
            sender.request(key, body, SOON).onComplete(reply -> ask(key, body, end, done), done::fail);
        }
    }

    @Test
    void close_ofSlowEntitiesUnderTraffic_closesEachOnce() {
        AtomicInteger loads = new AtomicInteger();
        AtomicInteger closes = new AtomicInteger();
        Entities leaving = host(0, ONE, key -> {
            loads.incrementAndGet();
            return closing(message -> pause(400), () -> pause(20L * closes.incrementAndGet()));
        });
        Promise<Void> end = Promise.promise();
        Future<?> traffic = trafficUntil(end.future(), 40, 1);
        awaitUntil("all are loaded", () -> loads.get() == 40);
        host(1, ONE, key -> message -> Future.succeededFuture());

        await(leaving.close());
        end.complete();

        var _ = await(traffic);
        assertThat(List.of(loads.get(), closes.get())).containsOnly(40);
    }

    @Test
    void callsThreeLevelsDeep_underTraffic_doNotKeepAPartitionInPlace() {
        AtomicInteger handled = new AtomicInteger();
        Function<Integer, Entity> relay = member -> message -> {
            int left = (Integer) Objects.requireNonNull(message.body());
            handled.incrementAndGet();
            return pause(5).compose(later -> left == 0
                    ? Future.succeededFuture()
                    : at(member)
                            .request(message.key() + "/" + left, left - 1, SOON)
                            .mapEmpty());
        };
        Entities leaving = host(0, ONE.withPartitions(2), key -> relay.apply(0));
        Promise<Void> end = Promise.promise();
        Future<?> traffic = trafficUntil(end.future(), 32, 2);
        awaitUntil("traffic", () -> handled.get() > 200);
        host(1, ONE.withPartitions(2), key -> relay.apply(1));

        await(leaving.close());
        end.complete();

        var _ = await(traffic);
        assertThat(traffic.succeeded()).isTrue();
    }

    @Test
    void callOfAStep_intoItsStoppingPartition_followsTheEarlierMessageOfItsVerticle() {
        List<Object> received = new CopyOnWriteArrayList<>();
        Promise<Context> entered = Promise.promise();
        Promise<Void> closed = Promise.promise();
        Promise<Void> proceed = Promise.promise();
        Function<String, Entity> factory = key -> key.equals("callee")
                ? closing(message -> Future.succeededFuture(received.add(message.body())), () -> {
                    closed.tryComplete();
                    return Future.succeededFuture();
                })
                : message -> {
                    Context own = Vertx.currentContext();
                    entered.complete(own);
                    return Future.fromCompletionStage(proceed.future().toCompletionStage(), own)
                            .compose(now -> at(0).send("callee", "of the step", SOON));
                };

        Entities leaving = host(0, ONE, factory);
        await(sender.send("callee", "first"));
        Future<Void> calling = sender.send("caller", 1, SOON);
        Context verticle = Contexts.root(await(entered.future()));
        Future<Void> left = leaving.close();
        await(closed.future());

        verticle.runOnContext(now -> {
            var _ = at(0).send("callee", "of the verticle", SOON);
            proceed.complete();
        });

        await(calling);
        await(left);
        assertThat(received).containsExactly("first", "of the verticle", "of the step");
    }

    @Test
    void lastHost_whoseEntityCallsAPartitionThatIsGone_closes() {
        Promise<Throwable> refused = Promise.promise();
        Entities last = host(
                0,
                ONE.withPartitions(16),
                key -> closing(
                        message -> Future.succeededFuture(),
                        () -> key.equals("a")
                                ? sendUntilRefused("b").onFailure(refused::tryComplete)
                                : Future.succeededFuture()));
        await(sender.send("a", 1));

        await(last.close());

        assertThat(await(refused.future()))
                .hasMessageContaining("the last host of these entities is closing")
                .hasFieldOrPropertyWithValue("reason", KeyedException.Reason.UNAVAILABLE);
    }

    /** The partition of the key may stop a moment later than that of the caller, and take messages until then. */
    private Future<Void> sendUntilRefused(String key) {
        return at(0).send(key, 1).compose(delivered -> sendUntilRefused(key));
    }

    @Test
    void calls_atMaxInstances_goOnWithBoundedInstances() {
        AtomicInteger live = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        for (int member : List.of(0, 1)) {
            host(member, ONE.withPartitions(2).withMaxInstances(20), key -> {
                most.accumulateAndGet(live.incrementAndGet(), Math::max);
                return closing(
                        message -> key.length() > 5
                                ? Future.succeededFuture(key)
                                : at(member).request(key + "+", 1, SOON).map(Message::body),
                        () -> Future.succeededFuture(live.decrementAndGet()));
            });
        }

        List<Future<Message<String>>> replies = new ArrayList<>();
        IntStream.range(1_000, 1_150).forEach(key -> replies.add(sender.request("" + key, 1, SOON)));

        for (int i = 0; i < replies.size(); i++) {
            assertThat(await(replies.get(i)).body()).isEqualTo((1_000 + i) + "++");
        }
        assertThat(most).hasValueLessThanOrEqualTo(2 * (2 * 20 + 32));
    }

    @Test
    void callsFourLevelsDeep_ofSlowHandlersAtMaxInstances_goOn() {
        host(
                0,
                ONE.withMaxInstances(10),
                key -> message -> key.length() > 4
                        ? Future.succeededFuture()
                        : pause(key.equals("10+") ? 2_200 : 1).compose(later -> at(0).send(key + "+", 1, SOON)));

        Future<?> all = Future.all(IntStream.range(10, 40)
                .mapToObj(key -> sender.send("" + key, 1, SOON))
                .toList());

        assertThat(failureOf(all)).isNull();
    }

    @Test
    void bodyThatContainsItself_failsAlone() {
        JsonObject cyclic = new JsonObject();
        cyclic.put("self", cyclic);
        host(0, ONE, key -> message -> Future.succeededFuture("cyclic".equals(message.body()) ? cyclic : "fine"));

        for (Entities from : List.of(at(0), sender)) {
            assertThat(failureOf(from.request("key", "cyclic", SOON)))
                    .hasFieldOrPropertyWithValue("reason", KeyedException.Reason.HANDLER);
            assertThat(failureOf(from.request("key", cyclic, SOON))).isNotInstanceOf(KeyedException.class);
            assertThat(await(from.request("key", 1, SOON)).body()).isEqualTo("fine");
        }
    }

    @Test
    void handlerThatThrows_isLoggedOnce() {
        try (Warnings warnings = Warnings.open()) {
            host(0, ONE, key -> message -> {
                throw new NullPointerException("bug");
            });

            IntStream.range(0, 20)
                    .forEach(i ->
                            assertThat(failureOf(sender.send("line\nbreak", i))).isNotNull());

            assertThat(warnings.with(name))
                    .singleElement()
                    .asString()
                    .startsWith("an entity failed to handle a message")
                    .endsWith("key \"line\ufffdbreak\"");
        }
    }

    @Test
    void close_thatAHandlerWaitsFor_completesAndLetsAnotherHostTakeOver() {
        host(0, ONE, key -> message -> pause(1).compose(later -> hosts.get(0).close()));

        await(sender.send("key", 1, SOON));
        host(1, ONE, key -> message -> Future.succeededFuture("next host"));

        assertThat(await(sender.request("key", 1, SOON)).body()).isEqualTo("next host");
    }

    @Test
    void handler_thatBlocksItsWorker_isNamed() throws Exception {
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        Carabiner member = cluster.member(0);
        String worker = await(member.vertx()
                .deployVerticle(
                        context -> member.keyed()
                                .entities(
                                        name,
                                        ONE,
                                        (key, lease) -> Future.succeededFuture(
                                                message -> Future.succeededFuture(unblocked.join())))
                                .ready(),
                        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        try (Warnings warnings = Warnings.open()) {
            var _ = sender.request("stuck", "", SOON);
            TestCluster.awaitUntil(
                    "the warning",
                    () -> !warnings.with("key \"stuck\"; the thread of its type is blocked")
                            .isEmpty());
        } finally {
            unblocked.complete(null);
            await(member.vertx().undeploy(worker));
        }
    }

    @Test
    void timer_thatRepeatsWithoutDelay_letsOtherTimersIn() {
        TypedEntities<String, Integer> host = cluster.member(0)
                .keyed()
                .entities(
                        EntityType.of(name, String.class, Integer.class),
                        ONE,
                        context -> Future.succeededFuture(
                                message -> spin(context, new AtomicInteger()).map(0)));
        assertThat(await(host.request("key", ""))).isZero();

        assertThat(await(turnsBeforeATimer.future())).isLessThan(10);
        await(host.close());
    }

    private Future<?> spin(EntityContext context, AtomicInteger turns) {
        if (turns.getAndIncrement() == 0) {
            var _ = Vertx.currentContext()
                    .owner()
                    .timer(1, TimeUnit.NANOSECONDS)
                    .onComplete(due -> turnsBeforeATimer.complete(turns.get()));
        }
        return turnsBeforeATimer.future().isComplete()
                ? Future.succeededFuture()
                : Future.succeededFuture(context.after(Duration.ZERO, () -> spin(context, turns)));
    }
}
