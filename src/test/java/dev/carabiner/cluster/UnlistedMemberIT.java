package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a member that {@code cluster.join} does not list, so that no other member dials it. */
final class UnlistedMemberIT {
    @Test
    void start_beforeTheVoter_formsNoClusterOfItsOwn() {
        ClusterSettings settings = new ClusterSettings(1, Map.of());
        CarabinerOptions voterOptions = settings.nextMember(Map.of());
        CarabinerClusterManager unlisted = new CarabinerClusterManager(settings.nextMember(Map.of()));

        Future<Vertx> first = start(unlisted);
        Future<Integer> nodesAtItsStart =
                first.map(started -> unlisted.getNodes().size());
        Future<Vertx> voter = first.timeout(5, TimeUnit.SECONDS)
                .transform(startedOrWaiting -> start(new CarabinerClusterManager(voterOptions)));
        try {
            assertThat(TestCluster.await(nodesAtItsStart)).isEqualTo(2);
        } finally {
            Vertx running = TestCluster.await(voter);
            TestCluster.await(TestCluster.await(first).close());
            TestCluster.await(running.close());
        }
    }

    private static Future<Vertx> start(CarabinerClusterManager manager) {
        return Vertx.builder().withClusterManager(manager).buildClustered();
    }
}
