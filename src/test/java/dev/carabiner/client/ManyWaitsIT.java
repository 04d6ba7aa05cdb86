package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a client with thousands of waits. */
@ExtendWith({VertxExtension.class, SharedMembers.class})
final class ManyWaitsIT {
    private static final int WAITS = 10_000;
    private static final LockOptions PATIENT = LockOptions.defaults().waitingFor(Duration.ofMinutes(5));
    private static final JsonObject WAIT = JsonObject.of("lock", "a", "wait", 300_000);

    private static CarabinerClient client(Vertx vertx, ThreeMembers cluster) {
        return TestCluster.await(
                CarabinerClient.connect(vertx, cluster.member(0).http()));
    }

    private static JsonObject document(CarabinerClient client, String lock) {
        return TestCluster.await(client.call("lock.get", JsonObject.of("lock", lock)));
    }

    private static void awaitWaiting(CarabinerClient client, String lock, int count) {
        TestCluster.awaitUntil(
                count + " waiters",
                Duration.ofSeconds(60),
                () -> TestCluster.await(client.call("lock.get", JsonObject.of("lock", lock))
                        .map(document -> document.getInteger("waiting") == count)
                        .otherwise(false))); // A busy owner may not respond in time.
    }

    @Test
    void waits_tenThousandWithTheDefaults_queueInOrderAndEndWithTheClient(Vertx vertx, ThreeMembers cluster) {
        String lock = "many-waits";
        CarabinerClient other = client(vertx, cluster);
        CarabinerClient client = client(vertx, cluster);
        Lease first = TestCluster.await(other.locks().acquire(lock, PATIENT));

        List<Future<Lease>> waits = IntStream.range(0, WAITS)
                .mapToObj(i -> client.locks().acquire(lock, PATIENT))
                .toList();
        awaitWaiting(other, lock, WAITS);
        TestCluster.await(first.release());
        TestCluster.await(waits.get(0).compose(Lease::release));
        assertThat(TestCluster.await(waits.get(1)).isHeld()).isTrue();
        TestCluster.await(client.close());

        awaitWaiting(other, lock, 0);
        TestCluster.awaitUntil("all have ended", () -> waits.stream().allMatch(Future::isComplete));
        assertThat(waits.subList(2, WAITS)).allMatch(Future::failed);
        TestCluster.await(other.close());
    }

    @Test
    void holder_isHostAndProcessId_unlessTheUserNamesOne(Vertx vertx, ThreeMembers cluster) {
        ClientOptions options = ClientOptions.of(cluster.member(0).http());

        assertThat(holderSeen(vertx, options, PATIENT))
                .matches("[^:\\s]+:" + ProcessHandle.current().pid());
        assertThat(holderSeen(vertx, options.heldBy("billing"), PATIENT)).isEqualTo("billing");
        assertThat(holderSeen(vertx, options, PATIENT.heldBy("job"))).isEqualTo("job");
    }

    private static String holderSeen(Vertx vertx, ClientOptions options, LockOptions lockOptions) {
        CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, options));
        Lease lease = TestCluster.await(client.locks().acquire("many-waits-holder", lockOptions));
        JsonObject document = document(client, lease.lock());
        TestCluster.await(lease.release().compose(released -> client.close()));
        return document.getJsonArray("holders").getJsonObject(0).getString("holder");
    }

    private static ReconnectingSocket opened(Vertx vertx, FakeMember first, FakeMember second) {
        ClientOptions options = ClientOptions.of(first.url(), second.url()).withSilence(Duration.ofSeconds(30));
        ReconnectingSocket link = new ReconnectingSocket(vertx, options, (RandomGenerator) () -> 0L);
        TestCluster.await(link.open());
        return link;
    }

    private static void answerPings(FakeMember member) {
        member.answer((socket, request) -> {
            if (request.getString("op").equals("ping")) {
                FakeMember.succeed(socket, request, new JsonObject());
            }
        });
    }

    @Test
    void waits_atAChangeOfMember_areRetriedInOrderAndLetARenewalPass(Vertx vertx) {
        FakeMember first = new FakeMember(vertx);
        FakeMember second = new FakeMember(vertx);
        answerPings(first);
        ReconnectingSocket link = opened(vertx, first, second);
        for (int i = 0; i < WAITS; i++) {
            var _ = link.call("lock.acquire", WAIT);
        }
        TestCluster.awaitUntil("all waits", () -> first.asked("lock.acquire").size() == WAITS);

        // The next member is slow to read: it does not get to the ping yet.
        first.close(1001);
        TestCluster.awaitUntil("a ping", () -> !second.asked("ping").isEmpty());
        var _ = link.call("lock.renew", JsonObject.of("lock", "b", "leaseId", "mine"));
        link.context().runOnContext(afterTheRenewal -> {
            answerPings(second);
            FakeMember.succeed(second.sockets().get(0), second.asked().get(SendWindow.SIZE), new JsonObject());
        });

        TestCluster.awaitUntil("all waits", () -> second.asked("lock.acquire").size() == WAITS);
        assertThat(second.asked().get(SendWindow.SIZE + 1).getString("op")).isEqualTo("lock.renew");
        assertThat(leaseIds(second)).isEqualTo(leaseIds(first));
        TestCluster.await(link.close());
    }

    private static List<String> leaseIds(FakeMember member) {
        return member.asked("lock.acquire").stream()
                .map(args -> args.getString("leaseId"))
                .toList();
    }
}
