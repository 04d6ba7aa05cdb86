package dev.carabiner.api.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Cluster;
import dev.carabiner.Carabiner;
import dev.carabiner.ConsumerProcess;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.cli.Main;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests locks beside a member that stands still, in the minute before Hazelcast expels it. */
final class FrozenMemberIT {
    private static final Duration TTL = Duration.ofSeconds(10);

    /** Far less than Hazelcast waits. */
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    private Path logs;

    @Test
    void holders_besideAFrozenMemberThatHasAllMaps_keepAndReleaseTheirLeases() throws Exception {
        try (ThreeMembers members = ThreeMembers.start();
                PlainMembers applications = PlainMembers.beside(members);
                ConsumerProcess node = startNode(members, Map.of("CARABINER_CLUSTER_EXPEL_AFTER", "60s"))) {
            node.await(Pattern.compile("carabiner ready"));
            Vertx newcomer = applications.start(Map.of("cluster.raft", "3"));
            Vertx holder = members.member(0).vertx();
            Stream.concat(members.all().stream().map(Carabiner::vertx), Stream.of(newcomer))
                    .forEach(vertx -> hazelcast(vertx).demoteLocalDataMember());
            var _ = TestCluster.await(members.member(2)
                    .locks()
                    .acquire("closing", LockOptions.defaults().withTtl(Duration.ofMinutes(5))));
            String unusedId = TestCluster.await(members.member(2)
                    .vertx()
                    .deployVerticle(context -> context.owner()
                            .eventBus()
                            .consumer("orders", order -> {})
                            .completion()));
            JsonObject lease = acquire(holder, "old");
            renewFor(Duration.ofSeconds(3), holder, lease);

            node.signal("STOP");
            TestCluster.awaitUntil(
                    "a mesh without the node", () -> !isConnectedToNode(holder) && !isConnectedToNode(newcomer));

            renewFor(TTL, holder, lease);
            renewFor(Duration.ofSeconds(1), newcomer, acquire(newcomer, "new"));
            Future<Void> closing = members.member(2).close();
            Lease next = TestCluster.await(members.member(0)
                    .locks()
                    .acquire("closing", LockOptions.defaults().waitingFor(REPLY_TIMEOUT)));
            assertThat(next.isHeld()).isTrue();
            renewFor(Duration.ofSeconds(1), holder, acquire(holder, "beside a closing member"));
            assertThat(hazelcast(holder).getMembers())
                    .as("the node is not expelled")
                    .anyMatch(member -> !member.isLiteMember());

            node.signal("CONT");
            TestCluster.await(closing);
            hazelcast(holder).promoteLocalLiteMember();
        }
    }

    @Test
    void application_besideANodeWithTheDefaultLimit_admitsItAndWarns() throws Exception {
        try (Warnings warnings = Warnings.open();
                ThreeMembers members = ThreeMembers.start();
                ConsumerProcess node = startNode(members, Map.of())) {
            node.await(Pattern.compile("carabiner ready"));

            TestCluster.awaitUntil(
                    "a warning at each",
                    () -> warnings.with("cluster.expelAfter").size() >= 3);
            assertThat(warnings.with("cluster.expelAfter"))
                    .allMatch(line -> line.matches("cluster.expelAfter: 5s on the member at .*expected: 60s.*"));
            assertThat(node.text()).doesNotContain("cluster.expelAfter");
        }
    }

    private ConsumerProcess startNode(ThreeMembers members, Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("CARABINER_NAME", "node");
        all.put(
                "CARABINER_CLUSTER_NAME",
                ClusterMember.of(members.member(0).vertx()).clusterName());
        all.put("CARABINER_CLUSTER_JOIN", members.member(0).clusterAddress());
        return ConsumerProcess.start(
                logs, all, Main.class, "node", "--raft=3", "--port=0", "--mesh-port=0", "--cluster-port=0");
    }

    private static Cluster hazelcast(Vertx vertx) {
        return ((HazelcastClusterManager) Objects.requireNonNull(Contexts.clusterManager(vertx)))
                .getHazelcastInstance()
                .getCluster();
    }

    private static boolean isConnectedToNode(Vertx vertx) {
        Mesh mesh = ClusterMember.of(vertx).mesh();
        return TestCluster.await(CallerPromise.call(
                vertx,
                mesh.context(),
                () -> Future.succeededFuture(mesh.discoveredMembers().stream()
                        .anyMatch(member -> member.name().equals("node")))));
    }

    private static JsonObject acquire(Vertx vertx, String lock) {
        JsonObject granted =
                ask(vertx, "lock.acquire", JsonObject.of("lock", lock, "ttl", TTL.toMillis(), "wait", 5_000));
        return JsonObject.of("lock", lock, "leaseId", granted.getString("leaseId"));
    }

    /** Renews so often that each gateway has its turn. */
    private static void renewFor(Duration time, Vertx vertx, JsonObject lease) {
        long endNanos = System.nanoTime() + time.toNanos();
        TestCluster.awaitUntil("the end of the work", () -> {
            assertThat(ask(vertx, "lock.renew", lease).getLong("ttl")).isEqualTo(TTL.toMillis());
            return System.nanoTime() - endNanos > 0;
        });
    }

    private static JsonObject ask(Vertx vertx, String op, JsonObject args) {
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(REPLY_TIMEOUT.toMillis());
        return TestCluster.await(vertx.eventBus()
                        .<JsonObject>request("carabiner", JsonObject.of("op", op, "args", args), options))
                .body();
    }
}
