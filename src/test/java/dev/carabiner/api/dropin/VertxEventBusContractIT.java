package dev.carabiner.api.dropin;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ClusteredEventBusTest;
import io.vertx.tests.eventbus.WrappedClusterManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Vert.x's own tests of the clustered event bus on our cluster manager. */
public final class VertxEventBusContractIT extends ClusteredEventBusTest {
    private final PlainMembers members = new PlainMembers(10, Map.of());
    private final List<Vertx> ofManagers = new ArrayList<>();

    /** A manager can leave its cluster only while its Vert.x runs. */
    @Override
    protected void tearDown() throws Exception {
        super.tearDown();
        ofManagers.forEach(own -> TestCluster.await(own.close()));
    }

    @Override
    protected ClusterManager getClusterManager() {
        ClusterManager manager = members.manager(Map.of());
        return name.getMethodName().equals("testSocketCleanup") ? onItsOwnVertx(manager) : manager;
    }

    /** That test counts all sockets of a Vert.x, and means those of its event bus, not of the mesh. */
    private ClusterManager onItsOwnVertx(ClusterManager manager) {
        Vertx own = Vertx.vertx();
        ofManagers.add(own);
        return new WrappedClusterManager(manager) {
            @Override
            public void init(Vertx counted) {
                super.init(own);
            }
        };
    }
}
