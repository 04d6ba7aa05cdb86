package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitRaft;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster.Node;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests four members, three of which vote, through one loss after the other. */
class RaftLossIT {
    private static final Buffer VALUE = Buffer.buffer("kept");

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(4, Map.of("cluster.raft", "3", "locks.shards", "4"));
        assertThat(await(shard(cluster.node(0), 0).compareAndSet(null, VALUE))).isTrue();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /**
     * One test, for each step goes on where the last one ended, and a test that fails is run
     * again alone.
     */
    @Test
    void registers_surviveWhatTheirVotersDo_untilAMajorityDies() {
        loss_ofAVoter_isMadeGoodByTheFourthMember();
        leave_ofAVoterWithoutASuccessor_leavesItsSeatToTheNextAndLosesNothing();
        newcomers_afterwards_takeTheFreePlaces();
        leave_ofTwoAtOnce_keepsTheRegistersWithTheLast();
        majority_thatDies_isSaidWithTheWayOut();
    }

    private static void loss_ofAVoter_isMadeGoodByTheFourthMember() {
        Node lost = voters().get(0);

        end(lost);

        awaitUntil("another voter in its place", () -> voters().size() == 3 && !voters().contains(lost));
        awaitUntil("the register", () -> reads(voters().get(2)));
    }

    private static void leave_ofAVoterWithoutASuccessor_leavesItsSeatToTheNextAndLosesNothing() {
        Node leaver = voters().get(0);

        end(leaver, leaver.vertx().close());

        awaitUntil("two voters", () -> voters().size() == 2);
        Node witness = voters().get(0);
        String absent = "2 of 3 voters are present, missing " + leaver.member().memberName()
                + "; the next member to join or return";
        awaitUntil(absent, () -> witness.member().raftStatus().explanation().startsWith(absent));
        assertThat(witness.member().raftStatus().survives()).isZero();
        assertThat(reads(witness)).isTrue();
    }

    private static void newcomers_afterwards_takeTheFreePlaces() {
        Node fresh = cluster.join(Map.of());

        awaitUntil("its vote", () -> voters().contains(fresh) && voters().size() == 3);
        awaitUntil("the register", () -> reads(fresh));
    }

    private static void leave_ofTwoAtOnce_keepsTheRegistersWithTheLast() {
        List<Node> leavers = voters().subList(0, 2);

        List<Future<Void>> leaving =
                leavers.stream().map(node -> node.vertx().close()).toList();
        var _ = await(Future.all(leaving).mapEmpty());
        leavers.forEach(cluster::forget);

        Node last = cluster.nodes().get(0);
        RaftStatus status = awaitRaft(last, RaftStatus.State.PARKED);
        assertThat(status.explanation()).contains("nothing is granted until 2 are present. Leases are kept");
        Node fresh = cluster.join(Map.of());
        awaitUntil("what the last one kept", () -> reads(fresh));
    }

    private static void majority_thatDies_isSaidWithTheWayOut() {
        Node third = cluster.join(Map.of());
        awaitUntil("three voters", () -> voters().size() == 3);
        Node last = third;
        List<Node> lost =
                cluster.nodes().stream().filter(node -> !node.equals(last)).toList();

        lost.forEach(RaftLossIT::end);

        RaftStatus status = awaitRaft(last, RaftStatus.State.LOST);
        assertThat(status.members()).isEqualTo(1);
        assertThat(status.explanation())
                .contains(lost.get(0).member().clusterAddress())
                .contains("nothing is granted, renewed or released")
                .contains("with their data directories, and service resumes by itself");
        assertThat(reads(last)).isFalse();
    }

    private static void end(Node node) {
        cluster.kill(node);
        cluster.forget(node);
    }

    private static void end(Node node, Future<Void> closing) {
        await(closing);
        cluster.forget(node);
    }

    private static boolean reads(Node node) {
        return await(shard(node, 0).read().map(VALUE::equals).otherwise(false));
    }

    /** The living members that vote, as the first member sees it. */
    private static List<Node> voters() {
        RaftStatus status = cluster.node(0).member().raftStatus();
        List<String> ids = status.group().map(RaftStatus.Group::voters).orElse(List.of());
        return cluster.nodes().stream().filter(node -> ids.contains(node.id())).toList();
    }

    private static Register shard(Node node, int shard) {
        return await(ClusterMember.of(node.vertx()).openRegisters()).shard(shard);
    }
}
