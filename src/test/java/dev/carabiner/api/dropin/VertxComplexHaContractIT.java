package dev.carabiner.api.dropin;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.test.core.Repeat;
import io.vertx.tests.ha.ComplexHATest;
import java.util.Map;
import org.junit.Test;

/** Runs Vert.x's own tests of repeated failovers among eight nodes on our cluster manager. */
public final class VertxComplexHaContractIT extends ComplexHATest {
    private PlainMembers members = new PlainMembers(8, Map.of());

    /** Three of Vert.x's ten random rounds, because each one starts eight members. */
    @Test
    @Repeat(times = 3)
    @Override
    @SuppressWarnings("JUnitMethodInvoked")
    public void testComplexFailover() {
        members = new PlainMembers(8, Map.of()); // All rounds use one instance of this class.
        super.testComplexFailover();
    }

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
