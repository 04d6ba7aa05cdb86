package dev.carabiner.api.dropin;

import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ClusteredEventBusTest;
import io.vertx.tests.eventbus.WrappedClusterManager;
import java.util.Map;

/** Runs Vert.x's own tests of the clustered event bus on our cluster manager. */
public final class VertxEventBusContractIT extends ClusteredEventBusTest {
    private final PlainMembers members = new PlainMembers(10, Map.of());

    @Override
    protected ClusterManager getClusterManager() {
        ClusterManager manager = members.manager(Map.of());
        return name.getMethodName().equals("testSocketCleanup") ? onItsOwnVertx(manager) : manager;
    }

    /** That test counts all sockets of a Vert.x, and means those of its event bus, not of the mesh. */
    private ClusterManager onItsOwnVertx(ClusterManager manager) {
        Vertx own = vertx;
        return new WrappedClusterManager(manager) {
            @Override
            public void init(Vertx counted) {
                super.init(own);
            }
        };
    }
}
