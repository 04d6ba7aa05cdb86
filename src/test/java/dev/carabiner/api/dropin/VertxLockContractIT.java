package dev.carabiner.api.dropin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.Test;

/**
 * Runs Vert.x's own tests of clustered locks on three members that are configured with the cluster
 * manager only. All tests share these members, except those that close one. An operator call breaks
 * the locks that a test has left behind.
 */
@SuppressWarnings("NullAway.Init") // Both forms of startShared set the static fields.
public class VertxLockContractIT extends ClusteredAsynchronousLockTest {
    private static ThreeMembers operated;
    private static PlainMembers lasting;
    private static List<Vertx> shared;
    private static Map<String, String> settings = Map.of();

    /** For the tests that close a member. The locks outlast it at the operated node. */
    private final PlainMembers members = applications();

    @BeforeClass
    public static void startShared() throws Exception {
        startShared(node -> Map.of());
    }

    /** @param remote returns the settings with which applications use this node from outside; none if they join it */
    static void startShared(Function<ThreeMembers, Map<String, String>> remote) throws Exception {
        operated = ThreeMembers.start(1, 0, Map.of());
        settings = remote.apply(operated);
        lasting = applications();
        shared = lasting.start(3, new VertxOptions());
    }

    private static PlainMembers applications() {
        return settings.isEmpty() ? PlainMembers.beside(operated) : new PlainMembers(3, settings);
    }

    @AfterClass
    public static void stopShared() throws Exception {
        lasting.close();
        operated.close();
    }

    @Override
    protected ClusterManager getClusterManager() {
        return members.manager(Map.of());
    }

    @Override
    protected void startNodes(int count) {
        if (name.getMethodName().startsWith("testLockReleasedFor")) {
            super.startNodes(count); // For this test only, because it closes them.
        } else {
            vertices = shared.toArray(Vertx[]::new);
        }
    }

    @After
    public void leaveNothingLocked() throws Exception {
        TestClient operator = TestClient.bus(operated.member(0));
        JsonArray left;
        do {
            left = operator.ask("lock.list", new JsonObject().put("prefix", "")).getJsonArray("locks");
            for (int i = 0; i < left.size(); i++) {
                String lock = left.getJsonObject(i).getString("lock");
                operator.ask("lock.break", new JsonObject().put("lock", lock).put("reason", "the test is over"));
            }
        } while (!left.isEmpty());
    }

    /**
     * Like the original, but with a wait of one second: within its 10 ms a lock of another node may
     * not arrive.
     */
    @Test
    @Override
    public void testReleaseTwice() throws Exception {
        SharedData data = getVertx().sharedData();
        Lock first = data.getLock("foo").await(60, TimeUnit.SECONDS);
        Future<Lock> second = data.getLockWithTimeout("foo", 10_000);
        Future<Lock> third = data.getLockWithTimeout("foo", 1_000);
        first.release();
        first.release();

        second.await(60, TimeUnit.SECONDS);
        assertThatThrownBy(() -> third.await(60, TimeUnit.SECONDS)).hasMessageContaining("Timed out");
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked")
    public void testLockReleasedForClosedNode() throws Exception {
        super.testLockReleasedForClosedNode();
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked")
    public void testLockReleasedForKilledNode() throws Exception {
        super.testLockReleasedForKilledNode();
    }
}
