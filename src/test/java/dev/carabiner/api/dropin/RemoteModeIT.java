package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.carabiner.Carabiner;
import dev.carabiner.TestAuthority;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.client.ClientHealth;
import dev.carabiner.client.ClientHealth.Status;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.hazelcast.ClusterMember;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests applications with {@code remote.members}. */
final class RemoteModeIT {
    private static ThreeMembers node;

    private final String prefix = UUID.randomUUID() + "/";

    @AutoClose
    private final HazelcastApplications applications = new HazelcastApplications();

    @BeforeAll
    static void start() throws Exception {
        node = ThreeMembers.start(1, 0, Map.of("locks.wait.max", "1s"));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    private Map<String, String> remote(ThreeMembers nodes) {
        return Map.of("remote.members", String.join(",", nodes.urls()), "remote.prefix", prefix);
    }

    private static Future<Lock> lock(Vertx vertx, long millis) {
        return vertx.sharedData().getLockWithTimeout("shared", millis);
    }

    private static Future<Long> count(Vertx vertx) {
        return vertx.sharedData().getCounter("orders").compose(Counter::incrementAndGet);
    }

    private static void awaitHealth(CarabinerClusterManager manager, Status status, String words) {
        awaitUntil(status + ", with: " + words, () -> {
            ClientHealth health = await(manager.checkHealth());
            return health.status() == status && health.reason().contains(words);
        });
    }

    @Test
    @Tag("core")
    void locksAndCounters_areThoseOfTheCluster_andOutlastTheApplication() {
        SharedData ofNode = node.member(0).vertx().sharedData();
        Lock rival = await(ofNode.getLock(prefix + "shared"));
        Vertx first = applications.start(applications.manager(0, remote(node)));
        Future<Lock> longerThanTheGatewayAllows = lock(first, 60_000);
        assertThatThrownBy(() -> await(lock(first, 2_500)))
                .cause()
                .isInstanceOf(VertxException.class)
                .hasMessageStartingWith("Timed out waiting to get lock shared after 2500 ms");
        rival.release();
        assertThat(await(longerThanTheGatewayAllows)).isNotNull();
        assertThat(await(count(first))).isEqualTo(1);

        await(first.close());

        await(ofNode.getLockWithTimeout(prefix + "shared", 5_000)).release();
        assertThat(await(ofNode.getCounter(prefix + "orders").compose(Counter::get)))
                .isEqualTo(1);
        assertThat(node.member(0).ring().snapshot().members()).hasSize(1);
    }

    @Test
    void application_startedWhileTheClusterIsDown_servesLater_andKeepsItsLockThroughARestart() throws Exception {
        try (ThreeMembers durable = ThreeMembers.start(1, 0, Map.of())) {
            CarabinerClusterManager manager = applications.manager(0, remote(durable));
            await(durable.member(0).close());
            Vertx vertx = applications.start(manager);
            Future<Long> counted = count(vertx);
            assertThatThrownBy(() -> await(lock(vertx, 100)))
                    .cause()
                    .isInstanceOf(VertxException.class)
                    .hasMessageContainingAll(
                            "Timed out waiting", "refused", durable.member(0).http());
            assertThatThrownBy(() -> await(counted)).hasMessageContaining("no member responded");
            awaitHealth(manager, Status.DOWN, "refused");

            Future<Lock> waiting = lock(vertx, 60_000);
            for (int worker = 0; worker < VertxOptions.DEFAULT_WORKER_POOL_SIZE; worker++) {
                var _ = vertx.executeBlocking(() -> await(waiting), false); // Connecting must need none of them.
            }
            durable.restart(0);
            Lock held = await(waiting);
            await(durable.member(0).close());
            durable.restart(0);

            assertThatThrownBy(() -> await(lock(vertx, 12_000))).hasMessageEndingWith("after 12000 ms");
            held.release();
            await(lock(vertx, 5_000)).release();
            assertThat(await(count(vertx))).isEqualTo(1);
            awaitHealth(manager, Status.UP, "");
        }
    }

    @ParameterizedTest
    @CsvSource({"2000, 1000, 1", "5000, 4000, 3"})
    void firstCalls_whileConnectingOutlastsTheirTimeout_areServed(long connectMillis, long timeoutMillis, int callers) {
        Vertx ofNode = node.member(0).vertx();
        await(ofNode.sharedData().getLockWithTimeout(prefix + "past the grace", 30_000))
                .release();
        Promise<Void> open = Promise.promise();
        NetServer relay = relayToNode(open.future());
        Vertx vertx = applications.start(applications.manager(
                0, Map.of("remote.members", "http://127.0.0.1:" + relay.actualPort(), "remote.prefix", prefix)));

        List<Future<Lock>> locks = Stream.generate(
                        () -> lock(vertx, timeoutMillis).onSuccess(Lock::release))
                .limit(callers)
                .toList();
        Future<Long> counted = count(vertx);
        ofNode.setTimer(connectMillis, due -> open.complete());

        assertThat(locks).allSatisfy(lock -> assertThat(await(lock)).isNotNull());
        assertThat(await(counted)).isEqualTo(1);
    }

    /** Starts a relay that passes nothing on before {@code open}. It ends with the node. */
    private static NetServer relayToNode(Future<Void> open) {
        Vertx vertx = node.member(0).vertx();
        int port = URI.create(node.member(0).http()).getPort();
        NetClient client = vertx.createNetClient();
        return await(vertx.createNetServer()
                .connectHandler(near -> {
                    near.pause();
                    open.compose(now -> client.connect(port, "127.0.0.1"))
                            .compose(far -> Future.join(near.pipeTo(far), far.pipeTo(near)))
                            .onFailure(broken -> near.close());
                })
                .listen(0, "127.0.0.1"));
    }

    @Test
    void lock_whoseTokenIsRevoked_logsAWarningAndThenItsLoss(@TempDir Path folder) throws Exception {
        NewToken token = NewToken.of("shop", List.of("lock:write:" + prefix), Optional.empty());
        Path tokens = Files.writeString(folder.resolve("tokens.yaml"), "tokens:\n" + token.yaml());
        try (ThreeMembers guarded =
                        ThreeMembers.start(1, 0, Map.of("auth.mode", "tokens", "auth.tokens", tokens.toString()));
                Warnings warnings = Warnings.open()) {
            Map<String, String> settings = new HashMap<>(remote(guarded));
            settings.put("remote.credential", token.token());
            Vertx vertx = applications.start(applications.manager(0, settings));
            assertThat(await(lock(vertx, 30_000))).isNotNull();

            Files.writeString(tokens, "tokens:\n");

            String loss = "lock " + prefix + "shared was lost while held";
            awaitUntil(
                    "the loss is logged",
                    Duration.ofSeconds(90),
                    () -> !warnings.with(loss).isEmpty());
            assertThat(warnings.with("lock " + prefix + "shared could not be renewed"))
                    .hasSize(1);
            assertThat(warnings.with(loss)).singleElement().asString().containsAnyOf("401", "credential");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void application_whoseAddressesLeadToAnotherCluster_takesNothingUntilTheOthersHaveLeft(boolean sameName)
            throws Exception {
        String name = ClusterMember.of(node.member(0).vertx()).clusterName();
        Vertx first = applications.start(applications.onInstance(0, remote(node)));
        assertThat(await(count(first))).isEqualTo(1);
        try (ThreeMembers other = ThreeMembers.start(1, 0, sameName ? Map.of("cluster.name", name) : Map.of())) {
            CarabinerClusterManager manager = applications.manager(1, remote(other));
            Vertx second = applications.start(manager);
            String expected = "(expected: " + name;

            awaitHealth(manager, Status.DOWN, expected);
            assertThatThrownBy(() -> await(lock(second, 100))).hasMessageContaining(expected);
            assertThatThrownBy(() -> await(count(second))).hasMessageContaining(expected);

            await(first.close());
            awaitHealth(manager, Status.UP, "");
            await(lock(second, 30_000)).release();
            await(second.close());
        }
    }

    @Test
    void newcomer_thatMissedTheChoiceOfAnother_givesWayOnceThatEntryIsRestored() throws Exception {
        HazelcastInstance hazelcast = applications.instance(0);
        CarabinerClusterManager first = new CarabinerClusterManager(hazelcast, applications.options(remote(node)));
        assertThat(await(count(applications.start(first)))).isEqualTo(1);
        try (ThreeMembers other = ThreeMembers.start(1, 0, Map.of())) {
            CarabinerClusterManager newcomer = applications.manager(1, remote(other));
            await(other.member(0).close());
            Vertx vertx = applications.start(newcomer);
            IMap<String, Object> entries = hazelcast.getMap("__vertx.nodeInfo");
            entries.lock(first.getNodeId()); // Holds up the repair.
            entries.delete(first.getNodeId());
            other.restart(0);
            awaitHealth(newcomer, Status.UP, "");

            entries.unlock(first.getNodeId());

            awaitHealth(newcomer, Status.DOWN, "(expected: ");
            assertThatThrownBy(() -> await(lock(vertx, 100))).hasMessageContaining("(expected: ");
            awaitHealth(first, Status.UP, "");
        }
    }

    @Test
    void applications_followARestartWithoutState_together() throws Exception {
        try (ThreeMembers forgetful = ThreeMembers.start(1, 0, Map.of());
                Warnings warnings = Warnings.open()) {
            Vertx first = applications.start(applications.manager(0, remote(forgetful)));
            Vertx second = applications.start(applications.manager(1, remote(forgetful)));
            assertThat(await(lock(first, 30_000))).isNotNull();
            assertThat(await(count(second))).isEqualTo(1);
            Future<Lock> waiting = lock(second, 120_000);

            await(forgetful.member(0).close());
            forgetful.restartEmpty(0);

            await(waiting).release();
            await(lock(first, 30_000)).release();
            assertThat(List.of(await(count(first)), await(count(second)))).containsExactly(1L, 2L);
            assertThat(warnings.with("was lost while held: its cluster is gone"))
                    .hasSize(1);
            assertThat(warnings.with("takes no lock")).isEmpty();
        }
    }

    @Test
    void join_withAnotherPrefixOrWithoutTheSetting_isRefused() {
        applications.start(applications.manager(0, remote(node)));

        assertThatThrownBy(() -> applications.start(applications.manager(
                        1, Map.of("remote.members", node.member(0).http()))))
                .hasMessageContainingAll("(expected: remote:" + prefix, "remote.prefix");
        assertThatThrownBy(() -> applications.start(applications.onInstance(2, Map.of())))
                .hasMessageContainingAll("cluster.raft: 1 (expected: remote:" + prefix, "remote.members");
    }

    @Test
    void application_withTlsAndAToken_isServedWithinItsScopes(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.named("locks");
        String ca = authority.into(folder, "ca.pem").toString();
        authority.leaf("node").into(folder, "node");
        TestAuthority.Leaf own = authority.leaf("shop");
        NewToken token = NewToken.of("shop", List.of("lock:write:" + prefix), Optional.empty());
        Map<String, String> secure = Map.of(
                "auth.mode", "tokens",
                "auth.tokens",
                        Files.writeString(folder.resolve("tokens.yaml"), "tokens:\n" + token.yaml())
                                .toString(),
                "http.tls.certificate", folder.resolve("node.pem").toString(),
                "http.tls.key", folder.resolve("node.key").toString(),
                "http.tls.clientCa", ca);
        try (ThreeMembers guarded = ThreeMembers.start(1, 0, secure)) {
            Map<String, String> settings = new HashMap<>(remote(guarded));
            settings.putAll(Map.of("remote.cacert", ca, "remote.cert", own.key() + own.certificate()));
            CarabinerClusterManager withoutToken = applications.manager(0, settings);
            applications.start(withoutToken);
            settings.put("remote.credential", token.token() + "\n");
            Vertx vertx = applications.start(applications.manager(1, settings));

            await(lock(vertx, 30_000)).release();
            assertThatThrownBy(() -> await(count(vertx))).hasMessageContaining("counter:write");
            awaitHealth(withoutToken, Status.DOWN, "credential");
            await(vertx.close());
        }
    }

    @Test
    void whatNeedsAMember_orALongerName_failsWithTheReason() {
        Vertx vertx = applications.start(applications.manager(0, remote(node)));

        assertThatThrownBy(() -> await(vertx.sharedData().getAsyncMap("carabiner.registers")))
                .hasMessageContaining("only a member has the ring");
        assertThatThrownBy(() -> await(Carabiner.join(new VertxOptions(), applications.options(remote(node)))))
                .hasMessageContaining("only a member has the ring");
        assertThatThrownBy(() -> await(vertx.sharedData().getLock("x".repeat(500))))
                .cause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("with remote.prefix");
    }
}
