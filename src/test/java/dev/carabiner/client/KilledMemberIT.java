package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Standstill;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients of a member whose process is killed, so that it sends nothing more. */
@ExtendWith(VertxExtension.class)
final class KilledMemberIT {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TTL = Duration.ofSeconds(20);
    private static final Duration SHORT_TTL = Duration.ofSeconds(3);

    @Test
    void client_ofAKilledMember_goesToAnotherWithItsLeaseAndItsWait(Vertx vertx, @TempDir Path directory)
            throws Exception {
        String cluster = "test-" + UUID.randomUUID();
        int port = TestCluster.freePorts(1).element();
        Map<String, String> environment = Map.of("CARABINER_CLUSTER_NAME", cluster);
        try (ChildProcess victim = ChildProcess.start(
                directory,
                environment,
                "node",
                "--raft",
                "3",
                "--port",
                "0",
                "--cluster-port",
                "0",
                "--mesh-port",
                Integer.toString(port))) {
            // The other members look only for this one, so it must start first.
            victim.awaitStart("waiting for 3 members, 1 here", START_TIMEOUT);
            Map<String, String> settings = Map.of("cluster.name", cluster, "cluster.join", "127.0.0.1:" + port);
            try (ThreeMembers others = ThreeMembers.start(2, 3, settings)) {
                victim.awaitStart(START_TIMEOUT);
                URI gateway = URI.create(victim.readyField("http"));
                killed(vertx, victim, gateway, others);
            }
        }
    }

    private static void killed(Vertx vertx, ChildProcess victim, URI gateway, ThreeMembers others) {
        CarabinerClient roaming = clientAt(vertx, gateway, others);
        CarabinerClient loyal = TestCluster.await(CarabinerClient.connect(vertx, ClientOptions.of(List.of(gateway))));
        Lease held = TestCluster.await(roaming.locks().acquire("killed", lasting(TTL)));
        Lease lonely = TestCluster.await(loyal.locks().acquire("lonely", lasting(SHORT_TTL)));
        Future<JsonObject> parked = roaming.call(
                "lock.acquire",
                new JsonObject().put("lock", "killed").put("leaseId", "parked").put("wait", 60_000));
        TestCluster.awaitUntil("one waiter", () -> document(others).getInteger("waiting") == 1);

        try (Standstill standstill = Standstill.watched()) {
            long begun = System.nanoTime();
            victim.close();

            // This client knows no other member, so only its own clock tells it of the loss.
            assertThat(TestCluster.await(lonely.lost())).isEqualTo(Lease.Loss.EXPIRED);
            assertThat(Duration.ofNanos(System.nanoTime() - begun).minus(standstill.total()))
                    .isLessThan(SHORT_TTL.plusSeconds(2));
        }
        TestCluster.awaitUntil(
                "a renewal over another member",
                () -> TestCluster.await(held.renew().map(done -> true).otherwise(false)));
        assertThat(roaming.member())
                .hasValueSatisfying(
                        now -> assertThat(now.getPort()).isIn(portsOf(others)).isNotEqualTo(gateway.getPort()));
        assertThat(held.lost().isComplete()).isFalse();
        TestCluster.awaitUntil("it waits there", () -> document(others).getInteger("waiting") == 1);
        assertThat(parked.isComplete()).isFalse();

        TestCluster.await(held.release());
        JsonObject granted = TestCluster.await(parked);
        assertThat(granted.getString("leaseId")).isEqualTo("parked");
        assertThat(granted.getLong("token")).isGreaterThan(held.token());
        TestCluster.awaitUntil("it alone holds, and the queue is empty", () -> {
            JsonObject now = document(others);
            return now.getInteger("waiting") == 0 && now.getJsonArray("holders").size() == 1;
        });
    }

    private static LockOptions lasting(Duration ttl) {
        return LockOptions.defaults().withTtl(ttl).waitingFor(Duration.ofSeconds(60));
    }

    /**
     * Creates a client that is connected to this member; clients choose their first member
     * at random.
     */
    private static CarabinerClient clientAt(Vertx vertx, URI gateway, ThreeMembers others) {
        List<URI> gateways = new ArrayList<>(List.of(gateway));
        others.all().stream().map(Carabiner::http).map(URI::create).forEach(gateways::add);
        for (int tries = 0; tries < 100; tries++) {
            CarabinerClient client = TestCluster.await(CarabinerClient.connect(vertx, ClientOptions.of(gateways)));
            if (client.member().orElseThrow().getPort() == gateway.getPort()) {
                return client;
            }
            assertThat(TestCluster.await(client.close())).isNull();
        }
        throw new AssertionError("drew another member a hundred times");
    }

    private static List<Integer> portsOf(ThreeMembers members) {
        return members.all().stream()
                .map(member -> URI.create(member.http()).getPort())
                .toList();
    }

    private static JsonObject document(ThreeMembers members) {
        return TestCluster.await(members.member(0)
                .vertx()
                .eventBus()
                .<JsonObject>request(
                        "carabiner",
                        new JsonObject().put("op", "lock.get").put("args", new JsonObject().put("lock", "killed")),
                        // Otherwise a request to the killed member would take half of the test's
                        // time limit.
                        new DeliveryOptions().setSendTimeout(5_000))
                .map(reply -> reply.body())
                .recover(silent -> Future.succeededFuture(new JsonObject().put("waiting", -1))));
    }
}
