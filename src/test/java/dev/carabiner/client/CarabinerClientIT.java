package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.Carabiner;
import dev.carabiner.Election;
import dev.carabiner.ErrorCode;
import dev.carabiner.Leader;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.Standstill;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests locks of clients outside the cluster, while their members come and go. Four members, three
 * of which vote: one leaves in a test. The test that kills one, after which only two are left,
 * comes last.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(VertxExtension.class)
@Tag("core")
final class CarabinerClientIT {
    private static final LockOptions PATIENT = LockOptions.defaults().waitingFor(Duration.ofSeconds(60));

    private static ThreeMembers cluster;
    private Vertx vertx;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = ThreeMembers.start(4, 3, Map.of());
    }

    @AfterAll
    static void stopCluster() throws Exception {
        cluster.close();
    }

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
    }

    private static String raftState() {
        return TestCluster.await(cluster.member(0)
                .vertx()
                .eventBus()
                .<JsonObject>request("carabiner", new JsonObject().put("op", "cluster.get"))
                .map(reply -> reply.body().getJsonObject("raft").getString("state"))
                .recover(silent -> Future.succeededFuture("unknown: " + silent.getMessage())));
    }

    private CarabinerClient client(String holder) {
        return client(holder, cluster);
    }

    private CarabinerClient client(String holder, ThreeMembers cluster) {
        ClientOptions options = ClientOptions.of(cluster.all().stream()
                        .map(Carabiner::http)
                        .map(URI::create)
                        .toList())
                .heldBy(holder);
        return TestCluster.await(CarabinerClient.connect(vertx, options));
    }

    private Carabiner memberOf(CarabinerClient client) {
        URI gateway = client.member().orElseThrow();
        return cluster.all().stream()
                .filter(member -> URI.create(member.http()).getPort() == gateway.getPort())
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject document(CarabinerClient client, String lock) {
        return TestCluster.await(asked(client, "lock.get", new JsonObject().put("lock", lock), 20));
    }

    /**
     * Sends a request, and repeats it while the answer says so, for example while the owners of
     * locks change.
     */
    private static Future<JsonObject> asked(CarabinerClient client, String op, JsonObject args, int times) {
        return client.call(op, args)
                .recover(failure -> times > 1
                                && failure instanceof OperationFailure refusal
                                && refusal.code() == ErrorCode.UNAVAILABLE
                        ? asked(client, op, args, times - 1)
                        : Future.failedFuture(failure));
    }

    private static void awaitWaiting(CarabinerClient client, String lock, int count) {
        TestCluster.awaitUntil(count + " waiters", () -> document(client, lock).getInteger("waiting") == count);
    }

    /**
     * Ends the member's part in the cluster without notice. Its gateways still tell its clients,
     * because its Vert.x is closed.
     */
    private static void kill(ThreeMembers cluster, Carabiner member) {
        HazelcastClusterManager manager = (HazelcastClusterManager) ((VertxInternal) member.vertx()).clusterManager();
        HazelcastInstance hazelcast = manager.getHazelcastInstance();
        hazelcast.getLifecycleService().terminate();
        var _ = member.vertx().close();
        cluster.all().remove(member); // Nothing of it is left to be closed in order.
    }

    @Test
    void election_isTheSameAsOnAMember() {
        CarabinerClient client = client("outside");
        Queue<Optional<Leader>> seen = new ConcurrentLinkedQueue<>();
        Election.Observation observation = client.election("scheduler").observe(seen::add);
        Leadership first = TestCluster.await(client.election("scheduler").campaign("outside"));
        // Wait before the resignation: an observer learns only the leader at its start and
        // later changes.
        TestCluster.awaitUntil("the news", () -> seen.contains(Optional.of(new Leader("outside", first.term()))));
        Election within = cluster.all().get(0).election("scheduler");
        Future<Leadership> second = within.campaign("within");

        assertThat(TestCluster.await(within.leader())).contains(new Leader("outside", first.term()));
        TestCluster.await(first.resign());
        long term = TestCluster.await(second).term();

        assertThat(term).isGreaterThan(first.term());
        TestCluster.awaitUntil("the news", () -> seen.contains(Optional.of(new Leader("within", term))));
        observation.close();
    }

    @Test
    void lease_waitsAndWatches_surviveTheLeaveOfTheirMember_inOrder() throws Exception {
        CarabinerClient holding = client("holding");
        CarabinerClient other = client("other");
        Lease held = TestCluster.await(holding.locks().acquire("moved", PATIENT.withTtl(Duration.ofSeconds(8))));
        Queue<String> order = new ConcurrentLinkedQueue<>();
        List<Future<Lease>> waits = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            String name = "waiter-" + i;
            CarabinerClient of = i % 2 == 0 ? holding : other;
            waits.add(of.locks().acquire("moved", PATIENT.heldBy(name)).onSuccess(lease -> order.add(name)));
            awaitWaiting(other, "moved", i + 1);
        }
        Queue<String> events = watched(holding);
        cluster.stop(memberOf(holding));
        TestCluster.awaitUntil("another member", () -> holding.member().isPresent() && memberIsIn(holding));
        TestCluster.awaitUntil("the watch goes on", () -> events.contains("watch.resumed"));
        events.clear();
        Lease seen = TestCluster.await(other.locks().acquire("watched", PATIENT));
        TestCluster.awaitUntil("a change", () -> events.contains("lock.changed"));
        TestCluster.await(seen.release());
        // Wait for longer than the lease's time to live.
        Future<Void> longEnough = vertx.timer(9_000).mapEmpty();
        TestCluster.awaitUntil("9 s", longEnough::isComplete);

        assertThat(held.isHeld()).isTrue();
        assertThat(held.lost().isComplete()).isFalse();
        assertThat(order).isEmpty();
        long token = held.token();
        TestCluster.await(held.release());
        for (Future<Lease> wait : waits) {
            Lease next = TestCluster.await(wait);
            assertThat(next.token()).isGreaterThan(token);
            token = next.token();
            TestCluster.await(next.release());
        }
        assertThat(order).containsExactly("waiter-0", "waiter-1", "waiter-2", "waiter-3", "waiter-4", "waiter-5");
    }

    /** The events that a client gets while it watches a lock. */
    private static Queue<String> watched(CarabinerClient client) {
        Queue<String> events = new ConcurrentLinkedQueue<>();
        client.onEvent((event, data) -> events.add(event));
        JsonObject watching = TestCluster.await(
                asked(client, "watch.start", new JsonObject().put("topics", new JsonArray().add("lock:watched")), 20));
        assertThat(watching.getJsonArray("watching")).containsExactly("lock:watched");
        return events;
    }

    private boolean memberIsIn(CarabinerClient client) {
        return client.member()
                .filter(gateway -> cluster.all().stream()
                        .anyMatch(member -> URI.create(member.http()).getPort() == gateway.getPort()))
                .isPresent();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void lease_survivesTheDeathOfItsMember_andTokensRise() throws Exception {
        CarabinerClient holding = client("holding");
        CarabinerClient other = client("other");
        Lease held = TestCluster.await(holding.locks().acquire("killed", PATIENT.withTtl(Duration.ofSeconds(20))));
        Future<Lease> wait = holding.locks().acquire("killed", PATIENT);
        awaitWaiting(other, "killed", 1);
        // Otherwise the majority could be lost, because one of the voting members may just
        // have left.
        TestCluster.awaitUntil("a whole Raft group", () -> raftState().startsWith("whole"));
        kill(cluster, memberOf(holding));

        TestCluster.awaitUntil(
                "a renewal over another member",
                () -> TestCluster.await(held.renew().map(done -> true).otherwise(false)));
        assertThat(held.lost().isComplete()).isFalse();
        assertThat(wait.isComplete()).isFalse();
        TestCluster.await(held.release());
        Lease next = TestCluster.await(wait);
        assertThat(next.token()).isGreaterThan(held.token());
        TestCluster.await(next.release());
    }

    @Test
    @Tag("slow")
    void lease_isLost_whenAllMembersAreGoneForLongerThanItsTimeToLive() throws Exception {
        try (ThreeMembers doomed = ThreeMembers.start(2, 0, Map.of())) {
            CarabinerClient client = client("alone", doomed);
            long ttl = 2_000;
            Lease held = TestCluster.await(client.locks().acquire("gone", PATIENT.withTtl(Duration.ofMillis(ttl))));
            List.copyOf(doomed.all()).forEach(member -> kill(doomed, member));
            Future<Lease> unanswered;
            try (Standstill standstill = Standstill.watched()) {
                long killed = System.nanoTime();
                unanswered = client.locks().acquire("gone");

                assertThat(TestCluster.await(held.lost())).isEqualTo(Lease.Loss.EXPIRED);
                assertThat(Duration.ofNanos(System.nanoTime() - killed).minus(standstill.total()))
                        .isLessThan(Duration.ofMillis(ttl + 2_000));
            }
            assertThat(held.isHeld()).isFalse();
            // The request would also end by itself, some time later.
            assertThat(TestCluster.await(client.close())).isNull();
            assertThatThrownBy(() -> TestCluster.await(unanswered)).hasCauseInstanceOf(LockException.class);
        }
    }

    @Test
    void client_pausedBeyondItsTimeToLive_doesNotReleaseItsSuccessor() {
        CarabinerClient paused = client("paused");
        CarabinerClient other = client("other");
        // The lease is not renewed, so to the service its holder looks paused.
        JsonObject first = TestCluster.await(paused.call(
                "lock.acquire",
                new JsonObject()
                        .put("lock", "late")
                        .put("ttl", 1_000)
                        .put("wait", 20_000)
                        .put("leaseId", "first")));
        Lease successor = TestCluster.await(other.locks().acquire("late", PATIENT));

        for (String op : List.of("lock.release", "lock.renew")) {
            assertThatThrownBy(() -> TestCluster.await(asked(
                            paused, op, new JsonObject().put("lock", "late").put("leaseId", "first"), 20)))
                    .as(op)
                    .hasMessageContaining("first");
        }
        assertThat(successor.token()).isGreaterThan(first.getLong("token"));
        TestCluster.awaitUntil(
                "a renewal",
                () -> TestCluster.await(successor.renew().map(done -> true).otherwise(false)));
        assertThat(document(paused, "late")
                        .getJsonArray("holders")
                        .getJsonObject(0)
                        .getString("holder"))
                .isEqualTo("other");
    }

    @Test
    void close_releasesLeasesAndWaits_alsoWithItsVertx() throws Exception {
        CarabinerClient other = client("other");
        CarabinerClient closing = client("closing");
        Lease held = TestCluster.await(closing.locks().acquire("closed", PATIENT.withTtl(Duration.ofMinutes(10))));
        Future<Lease> next = other.locks().acquire("closed", PATIENT);
        TestCluster.await(closing.close());
        assertThat(TestCluster.await(next).token()).isGreaterThan(held.token());
        TestCluster.await(next.result().release());

        Vertx own = Vertx.vertx();
        CarabinerClient withVertx =
                TestCluster.await(CarabinerClient.connect(own, cluster.member(0).http()));
        // Without the close, the lease would outlast the wait of the next client.
        Lease second = TestCluster.await(withVertx.locks().acquire("closed", PATIENT.withTtl(Duration.ofMinutes(10))));
        TestCluster.await(own.close());
        Lease third = TestCluster.await(other.locks().acquire("closed", PATIENT));
        assertThat(third.token()).isGreaterThan(second.token());
    }
}
