package dev.carabiner.api.dropin;

import dev.carabiner.ThreeMembers;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import java.util.Map;
import java.util.UUID;
import org.junit.AfterClass;
import org.junit.BeforeClass;

/** Runs Vert.x's own tests of clustered counters on applications with {@code remote.members}. */
public final class VertxRemoteCounterContractIT extends ClusteredSharedCounterTest {
    private static ThreeMembers node;

    private final PlainMembers members = new PlainMembers(numNodes, withNewCounters());

    private static Map<String, String> withNewCounters() {
        return Map.of("remote.members", node.member(0).http(), "remote.prefix", UUID.randomUUID() + "/");
    }

    @BeforeClass
    public static void startNode() throws Exception {
        node = ThreeMembers.start(1, 0, Map.of());
    }

    @AfterClass
    public static void stopNode() throws Exception {
        node.close();
    }

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }
}
