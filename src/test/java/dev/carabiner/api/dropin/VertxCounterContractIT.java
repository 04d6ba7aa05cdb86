package dev.carabiner.api.dropin;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import java.util.Map;

/**
 * Runs Vert.x's own tests of clustered counters on three members that are configured with the
 * cluster manager only.
 */
public final class VertxCounterContractIT extends ClusteredSharedCounterTest {
    private final PlainMembers members = new PlainMembers(numNodes, Map.of());

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
