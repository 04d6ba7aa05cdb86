package dev.carabiner;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.ha.ComplexHATest;
import java.util.Map;

/** Runs Vert.x's own tests of repeated failovers among eight nodes on our cluster manager. */
public final class VertxComplexHaContractIT extends ComplexHATest {
    private PlainMembers members;

    /** Vert.x repeats the test on one instance of this class. */
    @Override
    public void setUp() throws Exception {
        members = new PlainMembers(8, Map.of());
        super.setUp();
    }

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
