package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster.Node;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An application that has never asked for a lock can lead the registers, but does not look after the ring. */
class IdleLeaderIT {
    private static final int LOCKS = 64;

    @Test
    void deadMember_underALeaderThatServesNoLocks_losesItsShards() {
        try (TestCluster cluster = TestCluster.start(3, Map.of("cluster.raft", "3"))) {
            Node stays = cluster.join(Map.of("cluster.vote", "false"));
            Node dies = cluster.join(Map.of("cluster.vote", "false"));
            assertThat(await(lockMany(stays, "first"))).hasSize(LOCKS);
            assertThat(await(lockMany(dies, "second"))).hasSize(LOCKS);

            cluster.kill(dies);
            cluster.forget(dies);

            assertThat(await(lockMany(stays, "third"))).hasSize(LOCKS);
        }
    }

    private static Future<List<String>> lockMany(Node node, String prefix) {
        return Future.all(IntStream.range(0, LOCKS)
                        .mapToObj(number -> prefix + number)
                        .map(name -> node.vertx()
                                .sharedData()
                                .withLock(name, TestCluster.TIMEOUT.toMillis() / 2, () -> Future.succeededFuture(name)))
                        .toList())
                .map(all -> all.list());
    }
}
