package dev.carabiner.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Standstill;
import dev.carabiner.TestClient;
import dev.carabiner.TestClients;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that every member can be drained and restarted in turn without any effect on clients that
 * follow the close code.
 */
final class RollingRestartIT {
    private static final int HOLDERS = 12;
    private static final int QUEUE = 9;
    private static final int PAST = 5;

    @Test
    @Tag("alone")
    void rollingRestart_underLoad_losesNoLeaseNoPlaceNoHistoryAndFailsNoRequest() throws Exception {
        try (TestClients clients = new TestClients();
                ThreeMembers cluster = ThreeMembers.start();
                Standstill standstill = Standstill.watched()) {
            List<Roamer> roamers = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                roamers.add(new Roamer(clients, cluster, i));
            }
            List<JsonObject> leases = new ArrayList<>();
            for (int i = 0; i < HOLDERS; i++) {
                JsonObject id = lock("held/" + i).put("leaseId", "holder-" + i);
                leases.add(roamers.get(i % 3)
                        .ask("lock.acquire", id.copy().put("ttl", 20_000).put("wait", 10_000)));
            }
            List<Integer> order = new ArrayList<>();
            List<Future<Void>> queue = queue(roamers, order);
            JsonArray history = leaveHistory(roamers.get(0));
            Probe probe = Probe.start(roamers);
            Keeper keeper = new Keeper(clients, roamers, leases);

            for (int i = 0; i < 3; i++) {
                Carabiner leaving = cluster.member(i);
                // Ask sometimes another member, and sometimes the leaving member itself,
                // to drain it.
                int asked = i == 2 ? i : (i + 1) % 3;
                JsonObject drained = clients.drain(cluster.member(asked), leaving.name());
                assertThat(drained.getBoolean("drained")).isTrue();
                leaving.closed().await(60, TimeUnit.SECONDS);
                cluster.restart(i);
                awaitWhole(cluster);
            }

            probe.stop();
            keeper.stop();
            assertThat(standstill.unexplained(probe.failures())).isEmpty();
            assertThat(standstill.unexplained(keeper.failures())).isEmpty();
            assertThat(roamers).allSatisfy(roamer -> assertThat(roamer.moves()).isPositive());
            assertThat(roamers)
                    .allSatisfy(roamer -> assertThat(roamer.otherCloses()).isEmpty());
            for (int i = 0; i < HOLDERS; i++) {
                JsonObject id = lock("held/" + i).put("leaseId", "holder-" + i);
                assertThat(roamers.get(0).ask("lock.renew", id).getLong("token"))
                        .isEqualTo(leases.get(i).getLong("token"));
            }
            assertThat(pastLeases(roamers.get(0))).hasSize(PAST).isEqualTo(history);
            // All waits were in the queue before the first member left; only now is the
            // lock released.
            roamers.get(1).ask("lock.release", lock("queue").put("leaseId", "first"));
            Future.all(queue).await(60, TimeUnit.SECONDS);
            assertThat(order)
                    .containsExactlyElementsOf(
                            java.util.stream.IntStream.range(0, QUEUE).boxed().toList());
            System.getLogger(RollingRestartIT.class.getName())
                    .log(System.Logger.Level.INFO, "rolling restart, acquire and release: {0}", probe);
        }
    }

    /** Acquires and releases a lock a few times, and returns its past leases. */
    private static JsonArray leaveHistory(Roamer roamer) throws Exception {
        for (int i = 0; i < PAST; i++) {
            JsonObject id = lock("past").put("leaseId", "past-" + i);
            roamer.ask("lock.acquire", id.copy().put("holder", "holder-" + i).put("wait", 10_000));
            roamer.ask("lock.release", id);
        }
        return pastLeases(roamer);
    }

    private static JsonArray pastLeases(Roamer roamer) throws Exception {
        return roamer.ask("lock.history", lock("past")).getJsonArray("leases");
    }

    /**
     * Queues waits at all three members behind one lease; each is requested once the one before it
     * is in the queue.
     */
    private static List<Future<Void>> queue(List<Roamer> roamers, List<Integer> order) throws Exception {
        roamers.get(0)
                .ask(
                        "lock.acquire",
                        lock("queue")
                                .put("leaseId", "first")
                                .put("ttl", 600_000)
                                .put("wait", 10_000));
        List<Future<Void>> waits = new ArrayList<>();
        for (int i = 0; i < QUEUE; i++) {
            int place = i;
            Roamer roamer = roamers.get(i % 3);
            JsonObject id = lock("queue").put("leaseId", "waiter-" + i);
            waits.add(roamer.call("lock.acquire", id.copy().put("wait", 300_000))
                    .compose(lease -> {
                        synchronized (order) {
                            order.add(place);
                        }
                        return roamer.call("lock.release", id);
                    })
                    .mapEmpty());
            awaitWaiting(roamers.get(0), i + 1);
        }
        return waits;
    }

    private static void awaitWaiting(TestClient client, int count) {
        TestCluster.awaitUntil(
                "a queue of " + count,
                () -> answer(client, "lock.get", lock("queue")).getInteger("waiting") >= count);
    }

    /**
     * Waits until the cluster could survive the loss of a member again, as every operator or script
     * must between restarts.
     */
    private static void awaitWhole(ThreeMembers cluster) {
        TestClient client = TestClient.bus(cluster.member(0));
        TestCluster.awaitUntil(
                "a whole cluster",
                () -> answer(client, "cluster.get", new JsonObject())
                        .getJsonObject("raft")
                        .getString("state")
                        .startsWith("whole"));
    }

    private static JsonObject answer(TestClient client, String op, JsonObject args) {
        return TestCluster.await(client.insist(op, args));
    }

    private static JsonObject lock(String name) {
        return new JsonObject().put("lock", name);
    }

    /** Renews each lease once a second, whatever happens to the cluster. */
    private static final class Keeper {
        private final List<String> failures = new java.util.concurrent.CopyOnWriteArrayList<>();
        private final TestClients clients;
        private final long timer;

        private Keeper(TestClients clients, List<Roamer> roamers, List<JsonObject> leases) {
            this.clients = clients;
            this.timer = clients.vertx().setPeriodic(1_000, tick -> {
                for (int i = 0; i < leases.size(); i++) {
                    JsonObject lease = leases.get(i);
                    JsonObject id = lock(lease.getString("lock")).put("leaseId", lease.getString("leaseId"));
                    roamers.get(i % 3)
                            .call("lock.renew", id)
                            .onFailure(lost -> failures.add(lease.getString("lock") + ": " + lost.getMessage()));
                }
            });
        }

        private void stop() {
            clients.vertx().cancelTimer(timer);
        }

        private List<String> failures() {
            return List.copyOf(failures);
        }
    }
}
