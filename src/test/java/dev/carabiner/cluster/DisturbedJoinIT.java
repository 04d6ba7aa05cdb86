package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.PartitionStateManager;
import com.hazelcast.internal.server.ServerConnectionManager;
import dev.carabiner.cluster.TestCluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Closes the connections to a member that joins, as Hazelcast does when it notices the end of an
 * earlier life at the same address. Hazelcast then waits in vain for some answers. The members have
 * the short time-outs of a node.
 */
class DisturbedJoinIT {
    private static final int CLOSINGS = 200;
    /** How long Hazelcast waits for a sign of life from a call that has timed out. */
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 5_000;

    @Test
    void join_whoseConnectionsClose_beginsAnew() {
        try (TestCluster cluster =
                TestCluster.start(3, Map.of("cluster.raft", "3", "locks.shards", "8", "cluster.expelAfter", "5s"))) {
            Node disturber = cluster.node(0);
            HazelcastInstance hazelcast = disturber.manager().getHazelcastInstance();
            hazelcast.getCluster().addMembershipListener(new MembershipListener() {
                private boolean done;

                @Override
                public void memberAdded(MembershipEvent event) {
                    if (!done) {
                        done = true;
                        disturb(disturber.vertx(), hazelcast, event.getMember().getAddress());
                    }
                }

                @Override
                public void memberRemoved(MembershipEvent event) {}
            });

            Future<Node> joining = cluster.joinWithoutRegisters(Map.of());

            TestCluster.awaitUntil("the end of all attempts", Duration.ofMinutes(3), joining::isComplete);
            Node newcomer = TestCluster.await(joining);
            TestCluster.await(newcomer.member().registersReady());
            // Hazelcast may have split the newcomer off, and merges it again.
            TestCluster.awaitUntil(
                    "four nodes", () -> newcomer.manager().getNodes().size() == 4);
        }
    }

    /** A closed connection only sometimes swallows a migration, so this blocks the partitions as one would. */
    @Test
    void join_whilePartitionsWaitForALostMigration_outlastsIt() {
        try (TestCluster cluster = TestCluster.start(1, Map.of("cluster.expelAfter", "5s"))) {
            Node first = cluster.node(0);
            HazelcastInstance hazelcast = first.manager().getHazelcastInstance();
            InternalPartitionServiceImpl partitions =
                    ((HazelcastInstanceProxy) hazelcast).getOriginal().node.partitionService;
            PartitionStateManager state = partitions.getPartitionStateManager();
            int count = partitions.getPartitionCount();
            hazelcast.getCluster().changeClusterState(ClusterState.NO_MIGRATION);
            IntStream.range(0, count).forEach(state::trySetMigratingFlag);
            first.vertx()
                    .setTimer(
                            partitions.getPartitionMigrationTimeout() + HEARTBEAT_TIMEOUT_MILLIS,
                            timedOut -> IntStream.range(0, count).forEach(state::clearMigratingFlag));

            Node newcomer = cluster.join(Map.of());

            assertThat(newcomer.manager().getNodes()).hasSize(2);
        }
    }

    private static void disturb(Vertx vertx, HazelcastInstance hazelcast, Address address) {
        ServerConnectionManager connections = ((HazelcastInstanceProxy) hazelcast)
                .getOriginal()
                .node
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER);
        int[] left = {CLOSINGS};
        vertx.setPeriodic(5, timer -> {
            connections.getConnections().stream()
                    .filter(connection -> address.equals(connection.getRemoteAddress()))
                    .forEach(connection -> connection.close("disturbed by a test", null));
            if (--left[0] == 0) {
                vertx.cancelTimer(timer);
            }
        });
    }
}
