package dev.carabiner.api.security;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets a Vert.x without a certificate join the Hazelcast of members that use {@code cluster.tls}. */
class RogueHazelcastIT {
    private static final int SHARDS = 4;
    private static final String LOCK = "orders";
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(20));

    @Test
    void rogue_thatJoinsHazelcast_changesNoLockAndIsNamedInTheLog(@TempDir Path folder) throws Exception {
        try (ThreeMembers members = ThreeMembers.start(3, 3, settings(folder));
                Warnings log = Warnings.open()) {
            Carabiner member = members.member(0);
            Lease held = await(member.locks().acquire(LOCK, WAITING));
            // On a busy machine, the Hazelcast of a member may start apart, and merge later.
            awaitUntil(
                    "one Hazelcast cluster",
                    () -> members.all().stream()
                            .allMatch(each -> hazelcast(each.vertx())
                                            .getCluster()
                                            .getMembers()
                                            .size()
                                    == 3));
            Vertx rogue = await(Vertx.builder()
                    .withClusterManager(new HazelcastClusterManager(imitating(hazelcast(member.vertx()))))
                    .buildClustered());
            try {
                assertThat(hazelcast(rogue).getCluster().getMembers()).hasSize(4);

                forgesRegistersInVain(rogue, member.vertx());
                assertThatThrownBy(() -> await(breakLock(rogue)))
                        .rootCause()
                        .isInstanceOfSatisfying(
                                ReplyException.class,
                                failure -> assertThat(failure.failureType())
                                        .isIn(ReplyFailure.TIMEOUT, ReplyFailure.ERROR));
                String line = "cluster.port: " + address(hazelcast(rogue)) + " has joined Hazelcast";
                awaitUntil("a warning", () -> !log.with(line).isEmpty());
                assertThat(log.with("has joined Hazelcast")).allMatch(each -> each.startsWith(line));

                members.all().forEach(RogueHazelcastIT::seesThreeMembersAndTheLockHeld);
                // The same request of a member works, so the certificate was the reason.
                assertThat(await(breakLock(member.vertx()))).isNotNull();
                assertThat(await(members.member(1).locks().acquire(LOCK, WAITING))
                                .token())
                        .isGreaterThan(held.token());
            } finally {
                await(rogue.close());
            }
        }
    }

    private static Map<String, String> settings(Path folder) throws Exception {
        TestAuthority authority = TestAuthority.named("members");
        authority.into(folder, "ca.pem");
        authority
                .leaf("member", Wish.USUAL, "127.0.0.1", "member-1", "member-2", "member-3")
                .into(folder, "own");
        return Map.of(
                "locks.shards", Integer.toString(SHARDS),
                "cluster.tls.certificate", folder.resolve("own.pem").toString(),
                "cluster.tls.key", folder.resolve("own.key").toString(),
                "cluster.tls.ca", folder.resolve("ca.pem").toString());
    }

    /** Copies what crosses the network in clear text: cluster name, settings, and id of a member. */
    private static Config imitating(HazelcastInstance member) {
        Config config = new Config()
                .setClusterName(member.getConfig().getClusterName())
                .setProperties(member.getConfig().getProperties());
        member.getCluster().getLocalMember().getAttributes().forEach(config.getMemberAttributeConfig()::setAttribute);
        ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig().setPort(0);
        endpoint.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = config.getAdvancedNetworkConfig()
                .setEnabled(true)
                .setMemberEndpointConfig(endpoint)
                .getJoin();
        join.getTcpIpConfig().setEnabled(true).setRequiredMember(address(member)); // It never starts alone.
        return config;
    }

    private static void forgesRegistersInVain(Vertx rogue, Vertx member) {
        Buffer forged = Buffer.buffer("forged");
        List<String> names = Stream.concat(
                        Stream.of("ring"), IntStream.range(0, SHARDS).mapToObj(i -> "shard/" + i))
                .toList();
        for (String name : names) {
            assertThat(await(registers(rogue).putIfAbsent(name, forged))).isNull();
            assertThat(await(registers(member).get(name))).isNotEqualTo(forged);
        }
    }

    private static Future<?> breakLock(Vertx caller) {
        JsonObject args = new JsonObject().put("lock", LOCK).put("reason", "test");
        JsonObject request = new JsonObject().put("op", "lock.break").put("args", args);
        return caller.eventBus().request("carabiner", request, new DeliveryOptions().setSendTimeout(5_000));
    }

    private static void seesThreeMembersAndTheLockHeld(Carabiner member) {
        JsonObject ring = await(TestClient.bus(member).insist("members.list", new JsonObject()));
        assertThat(ring.getJsonArray("members")).hasSize(3);
        assertThatThrownBy(() -> await(
                        member.locks().acquire(LOCK, LockOptions.defaults().waitingFor(Duration.ZERO))))
                .rootCause()
                .isInstanceOfSatisfying(
                        LockException.class,
                        failure -> assertThat(failure.code()).isEqualTo("held"));
    }

    private static AsyncMap<String, Buffer> registers(Vertx vertx) {
        return await(vertx.sharedData().<String, Buffer>getAsyncMap("carabiner.registers"));
    }

    private static HazelcastInstance hazelcast(Vertx vertx) {
        return ((HazelcastClusterManager) ((VertxInternal) vertx).clusterManager()).getHazelcastInstance();
    }

    private static String address(HazelcastInstance hazelcast) {
        Address address = hazelcast.getCluster().getLocalMember().getAddress();
        return address.getHost() + ":" + address.getPort();
    }
}
