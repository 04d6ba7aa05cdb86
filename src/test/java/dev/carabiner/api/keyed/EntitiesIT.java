package dev.carabiner.api.keyed;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.KeyedException;
import dev.carabiner.KeyedRegistration;
import dev.carabiner.LockOperator;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ExtendWith(SharedMembers.class)
@Tag("core")
final class EntitiesIT {
    private static final EntityOptions ONE = EntityOptions.defaults().withPartitions(1);

    private final ThreeMembers cluster;
    private final String name = UUID.randomUUID().toString();
    private final Entities sender;
    private final List<Entities> hosts = new ArrayList<>();

    EntitiesIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.sender = cluster.member(2).keyed().entities(name);
    }

    @AfterEach
    void closeHosts() {
        hosts.forEach(host -> await(host.close()));
    }

    private void host(int member, EntityOptions options, Entity entity) {
        hosts.add(
                cluster.member(member).keyed().entities(name, options, (key, lease) -> Future.succeededFuture(entity)));
    }

    private static KeyedException failureOf(Future<?> call) {
        return (KeyedException) await(call.transform(outcome -> Future.succeededFuture(outcome.cause())));
    }

    @Test
    void messages_whileHostsComeAndGo_areHandledOnceAndInOrder() {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        Entity counter = message ->
                Vertx.currentContext().owner().timer(1).map(later -> counts.merge(message.key(), 1, Integer::sum));
        List<Future<Message<Integer>>> replies = new ArrayList<>();
        for (int member = 0; member < 3; member++) {
            IntStream.range(0, 2_000).forEach(i -> replies.add(sender.request("key-" + i % 10, i)));
            host(member, ONE.withPartitions(8), counter);
            var _ = await(replies.get(replies.size() - 1_900));
            if (member > 0) {
                await(hosts.get(member - 1).close());
            }
        }
        for (int i = 0; i < replies.size(); i++) {
            assertThat(await(replies.get(i)).body()).isEqualTo(i / 10 + 1);
        }
    }

    @Test
    @SuppressWarnings("NullAway")
    void failures_sayWhetherTheMessageWasDelivered_andSpareOtherKeys() {
        assertThat(failureOf(sender.send("key", 1, new DeliveryOptions().setSendTimeout(50))))
                .hasMessageContaining("no host took the message within 50 ms");
        Entity entity = message -> switch (message.key()) {
            case "throws" -> throw new IllegalStateException("bug");
            case "no future" -> null;
            case "no codec" -> Future.succeededFuture(new Object());
            case "fails" -> Future.succeededFuture().onSuccess(now -> message.fail(402, "no funds"));
            default -> Future.succeededFuture(message.headers().get("echo"));
        };
        hosts.add(cluster.member(0).keyed().entities(name, ONE, (key, lease) -> switch (key) {
            case "load throws" -> throw new IllegalStateException("bug");
            case "load is null" -> null;
            case "load gives null" -> Future.succeededFuture();
            default -> Future.succeededFuture(entity);
        }));
        for (String key : List.of("load throws", "load is null", "load gives null")) {
            assertThat(failureOf(sender.request(key, 1)))
                    .hasMessageContaining("did not load")
                    .hasFieldOrPropertyWithValue("reason", KeyedException.Reason.UNAVAILABLE);
        }
        for (String key : List.of("throws", "no future", "no codec")) {
            assertThat(failureOf(sender.request(key, 1)).reason()).isEqualTo(KeyedException.Reason.HANDLER);
        }
        assertThat(failureOf(sender.send("fails", 1)).failureCode()).isEqualTo(402);
        assertThat(await(sender.request("", 1, new DeliveryOptions().addHeader("echo", "hi")))
                        .body())
                .isEqualTo("hi");
        for (String key : new String[] {null, "x".repeat(1025), "\uD800"}) {
            assertThatThrownBy(() -> sender.request(key, 1)).hasMessageStartingWith("key: ");
        }
        assertThatThrownBy(() -> host(0, ONE, entity)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> ONE.withPartitions(0)).hasMessage("partitions: 0 (expected: 1 to 4096)");
    }

    @Test
    void options_withAnEndlessTtl_areRefused() {
        assertThatThrownBy(() -> ONE.withTtl(ChronoUnit.FOREVER.getDuration()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("ttl: .+ \\(expected: 1 ms to 720 h\\)");
    }

    @Test
    void host_afterAnAttemptThatFailedHalfway_serves() {
        Entity entity = message -> Future.succeededFuture("served");
        KeyedRegistration obstacle =
                cluster.member(0).keyed().consumer("carabiner.entities.levels/" + name, message -> {});
        assertThatThrownBy(() -> host(0, ONE, entity)).hasMessageContaining("has a consumer");
        await(obstacle.unregister());

        host(0, ONE, entity);

        assertThat(await(sender.request("key", 1)).body()).isEqualTo("served");
    }

    @Test
    void leaseThatIsBroken_withholdsTheReply_andLetsTheWaitingMessageGoOn() {
        Promise<Void> entered = Promise.promise();
        host(0, ONE.withMaxWaiting(1), message -> {
            message.reply("early");
            return entered.tryComplete() ? Promise.promise().future() : Future.succeededFuture();
        });
        Future<?> first = sender.request("key", 1);
        await(entered.future());
        Future<Message<String>> second = sender.request("key", 2);
        assertThat(failureOf(sender.request("key", 3))).hasMessageContaining("maxWaiting");

        new LockOperator(cluster.member(0)).breakLock("carabiner.partitions/entities/" + name + "/0-of-1");

        assertThat(failureOf(first))
                .hasMessageContaining("the lease was lost")
                .hasFieldOrPropertyWithValue("reason", KeyedException.Reason.TIMEOUT);
        assertThat(await(second).body()).isEqualTo("early");
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENT_LOOP", "WORKER"})
    void host_inAVerticle_runsThereAndEndsWithIt(ThreadingModel model) {
        Carabiner member = cluster.member(0);
        for (int life = 0; life < 2; life++) {
            String verticle = await(member.vertx()
                    .deployVerticle(
                            context -> member.keyed()
                                    .entities(
                                            name,
                                            ONE,
                                            (key, lease) -> Future.succeededFuture(message -> Future.succeededFuture(
                                                    Vertx.currentContext().deploymentID())))
                                    .ready(),
                            new DeploymentOptions().setThreadingModel(model)));
            assertThat(await(sender.request("key", 1)).body()).isEqualTo(verticle);
            await(member.vertx().undeploy(verticle));
        }
    }
}
