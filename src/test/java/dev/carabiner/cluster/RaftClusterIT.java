package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitRaft;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.instance.ProtocolType;
import dev.carabiner.cluster.TestCluster.Node;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests three members with consensus. The last tests in order kill members, so that one cluster
 * serves all tests.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RaftClusterIT {
    /** With the time-outs of a node, so that a join whose connection is cut is soon retried. */
    private static final Map<String, String> SETTINGS =
            Map.of("cluster.raft", "3", "locks.shards", "8", "cluster.expelAfter", "5s");

    private static TestCluster cluster;

    private static RaftStatus statusWithTwo;
    private static @Nullable String refusalWhileForming;

    // The third Raft member starts late, and a member with other settings tries to join before it.
    @BeforeAll
    static void start() {
        cluster = TestCluster.startForming(2, SETTINGS);
        ClusterMember first = cluster.node(0).member();
        awaitUntil(
                "two members that have met",
                () -> first.raftStatus().explanation().contains("2 here"));
        statusWithTwo = first.raftStatus();
        Throwable refusal = catchThrowable(() -> await(joinStranger(Map.of("ring.hash", "md5"))));
        refusalWhileForming = refusal == null ? null : refusal.getMessage();
        cluster.join(Map.of());
        for (Node node : cluster.nodes()) {
            await(node.member().registersReady());
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void start_withTooFewMembers_saysHowManyItWaitsFor() {
        assertThat(statusWithTwo.state()).isEqualTo(RaftStatus.State.FORMING);
        assertThat(statusWithTwo.explanation()).isEqualTo("waiting for 3 members, 2 here");
    }

    @Test
    @Order(1)
    void join_ofAStrangerWhileForming_isRefusedAndEndsNoOtherMember() {
        assertThat(refusalWhileForming).contains("ring.hash: md5 (expected: xxh3, as on the member at 127.0.0.1:");
        for (Node node : cluster.nodes()) {
            assertThat(node.member().stopped().isComplete()).isFalse();
        }
    }

    @Test
    @Order(1)
    void registers_writtenByOneMember_areReadByAll() {
        Buffer value = Buffer.buffer(new byte[] {1, 0, -128, 127});

        assertThat(await(shard(0, 0).compareAndSet(null, value))).isTrue();
        for (int member = 0; member < 3; member++) {
            assertThat(await(shard(member, 0).read())).isEqualTo(value);
            assertThat(await(shard(member, 0).compareAndSet(null, value))).isFalse();
        }
    }

    @Test
    @Order(1)
    void compareAndSet_byManyAtOnce_isWonByExactlyOneEachRound() {
        Buffer standing = Buffer.buffer("start");
        assertThat(await(shard(0, 1).compareAndSet(null, standing))).isTrue();
        for (int round = 0; round < 10; round++) {
            List<Future<Boolean>> attempts = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                attempts.add(shard(i % 3, 1).compareAndSet(standing, Buffer.buffer(round + "/" + i)));
            }
            List<Integer> winners = new ArrayList<>();
            for (int i = 0; i < attempts.size(); i++) {
                if (await(attempts.get(i))) {
                    winners.add(i);
                }
            }

            assertThat(winners).hasSize(1);
            standing = Buffer.buffer(round + "/" + winners.get(0));
            assertThat(await(shard(round % 3, 1).read())).isEqualTo(standing);
        }
    }

    @Test
    @Order(1)
    void counters_ofAllMembers_areOne() {
        List<Future<Long>> increments = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            increments.add(cluster.node(i % 3)
                    .vertx()
                    .sharedData()
                    .getCounter("a@b/c d")
                    .compose(Counter::incrementAndGet));
        }

        assertThat(increments.stream().map(TestCluster::await).sorted().toList())
                .doesNotHaveDuplicates()
                .endsWith(30L);
    }

    @Test
    @Order(1)
    void status_ofAWholeCluster_saysSoOnEveryMember() {
        Set<String> ids = cluster.nodes().stream().map(Node::id).collect(Collectors.toSet());
        for (Node node : cluster.nodes()) {
            RaftStatus status = awaitRaft(node, RaftStatus.State.WHOLE);

            assertThat(status.members()).isEqualTo(3);
            assertThat(status.required()).isEqualTo(3);
            assertThat(node.member().registers().ids()).isEqualTo(ids);
        }
    }

    @Test
    @Order(1)
    void config_ofAMember_opensOnePortForMembersAndSearchesForNone() {
        Config config = cluster.node(0).manager().getHazelcastInstance().getConfig();
        JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
        JavaSerializationFilterConfig filter = config.getSerializationConfig().getJavaSerializationFilterConfig();

        assertThat(config.getAdvancedNetworkConfig().isEnabled()).isTrue();
        assertThat(config.getAdvancedNetworkConfig().getEndpointConfigs().values())
                .extracting(EndpointConfig::getProtocolType)
                .containsExactly(ProtocolType.MEMBER);
        assertThat(join.getMulticastConfig().isEnabled()).isFalse();
        assertThat(join.getAutoDetectionConfig().isEnabled()).isFalse();
        assertThat(join.isAutoDetectionEnabled()).isFalse();
        assertThat(filter.isDefaultsDisabled()).isTrue();
        assertThat(filter.getWhitelist().isListed("java.util.ArrayList")).isTrue();
        for (String gadget : List.of("java.net.URL", "java.rmi.server.UnicastRef")) {
            assertThatThrownBy(() -> filter.getWhitelist().isListed(gadget)).isInstanceOf(SecurityException.class);
        }
    }

    @Test
    @Order(1)
    void deserialization_ofAClassThatIsNotListed_isRefused() throws IOException {
        var users = cluster.node(0).manager().getHazelcastInstance().<String, Object>getMap("users");
        users.set("key", URI.create("file:/a").toURL());

        assertThatThrownBy(() -> cluster.node(1)
                        .manager()
                        .getHazelcastInstance()
                        .<String, Object>getMap("users")
                        .get("key"))
                .hasStackTraceContaining("java.net.URL is not allowed");
    }

    @Test
    @Order(1)
    void memberPort_spokenToInTheClientProtocol_closesTheConnection() throws IOException {
        int port = cluster.node(0).member().options().cluster().port().number();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
            // In one write, because a second one fails if the member has closed the connection by then.
            socket.getOutputStream().write(Arrays.copyOf("CP2".getBytes(StandardCharsets.US_ASCII), 67));

            // Hazelcast answers an unknown protocol with three letters, and closes.
            assertThat(everythingSaid(socket)).isIn("HZX", "");
        }
    }

    @Test
    @Order(2)
    void join_withAnotherNumberOfShards_isRefusedNamingKeyAndBothValues() {
        CarabinerClusterManager stranger = new CarabinerClusterManager(cluster.options(Map.of("locks.shards", "16")));
        Future<Vertx> joining = Vertx.builder().withClusterManager(stranger).buildClustered();

        assertThatThrownBy(() -> await(joining))
                .hasMessageContaining("locks.shards: 16 (expected: 8, as on the member at 127.0.0.1:");
        ClusterMember refused = ClusterMember.of(stranger);
        assertThat(refused.registers().ids()).containsOnly(refused.memberId());
        awaitUntil(
                "the stranger gone",
                () -> cluster.node(0).member().registers().ids().size() == 3);
        assertThat(await(shard(2, 0).read())).isNotNull();
    }

    /**
     * One test, for each step goes on where the last one ended, and a test that fails is run
     * again alone.
     */
    @Test
    @Order(3)
    void members_thatDie_areReplaced() {
        kill_ofOneMember_leavesTheOthersAbleToWrite();
        newcomer_afterTheLossOfAVoter_takesItsPlace();
        member_restartedAtItsAddress_takesThePlaceOfItsEarlierLife();
    }

    private static void kill_ofOneMember_leavesTheOthersAbleToWrite() {
        AtomicInteger hints = new AtomicInteger();
        Runnable _ = cluster.node(0).member().registers().onChange(hints::incrementAndGet);
        Node killed = cluster.node(2);

        cluster.kill(killed);

        StopReason end = await(killed.member().stopped());
        assertThat(end.reason()).contains("Hazelcast has stopped");
        assertThat(end.remedy()).isEqualTo(StopReason.Remedy.NEW_INCARNATION);
        awaitUntil("a hint", () -> hints.get() > 0);
        awaitUntil(
                "its removal", () -> !cluster.node(0).member().registers().ids().contains(killed.id()));
        for (int shard = 2; shard < 8; shard++) {
            Register register = shard(shard % 2, shard);
            Buffer value = Buffer.buffer("after");
            // While a group elects a leader a write may fail; this does not matter here.
            awaitUntil("a write", () -> wrote(register, value));
        }
        assertThat(awaitRaft(cluster.node(1), RaftStatus.State.DEGRADED).members())
                .isEqualTo(2);
    }

    private static void newcomer_afterTheLossOfAVoter_takesItsPlace() {
        Node fourth = cluster.join(Map.of());

        RaftStatus status = awaitRaft(fourth, RaftStatus.State.WHOLE);

        assertThat(status.group().orElseThrow().voters())
                .containsExactlyInAnyOrder(cluster.node(0).id(), cluster.node(1).id(), fourth.id());
        assertThat(status.survives()).isEqualTo(1);
        awaitUntil("the register", () -> reads(3));
    }

    private static void member_restartedAtItsAddress_takesThePlaceOfItsEarlierLife() {
        Node killed = cluster.node(1);
        cluster.kill(killed);

        ParsedOptions.Cluster former = killed.member().options().cluster();
        Node restarted = cluster.join(Map.of(
                "cluster.port",
                Integer.toString(former.port().number()),
                "cluster.meshPort",
                Integer.toString(former.meshPort().number())));

        assertThat(restarted.member().clusterAddress())
                .isEqualTo(killed.member().clusterAddress());
        awaitUntil("its vote", () -> votes(restarted));
        awaitUntil("the register", () -> reads(4));
        assertThat(restarted.member().registers().ids()).hasSize(3).doesNotContain(killed.id());
    }

    private static boolean votes(Node node) {
        RaftStatus status = node.member().raftStatus();
        return status.state() == RaftStatus.State.WHOLE
                && status.group().orElseThrow().voters().contains(node.id());
    }

    private static Future<Vertx> joinStranger(Map<String, String> settings) {
        CarabinerClusterManager stranger = new CarabinerClusterManager(cluster.options(settings));
        return Vertx.builder().withClusterManager(stranger).buildClustered();
    }

    /**
     * Whether a member can read. A group that elects a leader does not answer, but any answer must
     * be the written value.
     */
    private static boolean reads(int member) {
        Future<Buffer> read = shard(member, 2).read();
        boolean answered = await(read.map(true).otherwise(false));
        if (answered) {
            assertThat(read.result()).isEqualTo(Buffer.buffer("after"));
        }
        return answered;
    }

    private static boolean wrote(Register register, Buffer value) {
        return await(register.compareAndSet(null, value)
                .compose(written -> register.read())
                .map(value::equals)
                .otherwise(false));
    }

    private static Register shard(int member, int shard) {
        return await(ClusterMember.of(cluster.node(member).vertx()).openRegisters())
                .shard(shard);
    }

    // Returns everything that the other side sends. A reset instead of a close is a refusal too.
    private static String everythingSaid(Socket socket) throws IOException {
        try {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (SocketException reset) {
            return "";
        }
    }
}
