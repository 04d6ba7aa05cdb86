package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A member restarts on its ports at once, as it can in a warm JVM. */
final class QuickRestartIT {
    @Test
    void restart_beforeHazelcastHasRemovedTheOldMember_waitsForThatAndJoins() {
        try (TestCluster cluster = TestCluster.start(3, Map.of())) {
            CarabinerOptions options = cluster.options(Map.of());
            for (int start = 0; start < Integer.getInteger("carabiner.restarts", 5); start++) {

                CarabinerClusterManager manager = new CarabinerClusterManager(options);
                List<Integer> listedAtTheStart = new CopyOnWriteArrayList<>();
                LifecycleListener listener = event -> {
                    if (event.getState() == LifecycleState.STARTING) {
                        listedAtTheStart.add(cluster.nodes().stream()
                                .mapToInt(node -> node.manager().getNodes().size())
                                .min()
                                .orElseThrow());
                    }
                };
                manager.setConfig(manager.loadConfig().addListenerConfig(new ListenerConfig(listener)));

                Vertx vertx = await(Vertx.builder().withClusterManager(manager).buildClustered());

                assertThat(listedAtTheStart)
                        .as("members that the oldest one listed")
                        .containsExactly(3);
                assertThat(manager.getNodes()).hasSize(4);
                await(vertx.close());
            }
        }
    }
}
