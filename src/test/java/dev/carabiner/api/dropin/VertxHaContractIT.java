package dev.carabiner.api.dropin;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.ha.HATest;
import java.util.Map;

/** Runs Vert.x's own tests of high availability on our cluster manager. */
public final class VertxHaContractIT extends HATest {
    private final PlainMembers members = new PlainMembers(4, Map.of());

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
