package dev.carabiner.api.dropin;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.NodeInfoTest;
import java.util.Map;

/** Runs Vert.x's own tests of node info on our cluster manager. */
public final class VertxNodeInfoContractIT extends NodeInfoTest {
    private final PlainMembers members = new PlainMembers(2, Map.of());

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
