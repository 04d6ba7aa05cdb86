package dev.carabiner.api.dropin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;
import java.util.List;
import java.util.Map;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.Test;

/**
 * Runs Vert.x's own tests of clustered maps on three members, which all tests share. The stock manager
 * cannot replace with a time to live, and leaves those tests out. Here they check that the refusal is
 * the same.
 */
public final class VertxMapContractIT extends ClusteredAsyncMapTest {
    private static PlainMembers members;
    private static List<Vertx> shared;

    @BeforeClass
    public static void startShared() throws Exception {
        members = new PlainMembers(3, Map.of());
        shared = members.start(3, new VertxOptions());
    }

    @AfterClass
    public static void stopShared() throws Exception {
        members.close();
    }

    @Override
    protected void startNodes(int count) {
        vertices = shared.toArray(Vertx[]::new);
    }

    @After
    public void emptyTheMaps() {
        for (String name : List.of("foo", "bar")) {
            TestCluster.await(map(name).clear());
        }
    }

    private static AsyncMap<String, String> map(String name) {
        return TestCluster.await(shared.get(0).sharedData().getAsyncMap(name));
    }

    @Test
    @Override
    public void testMapReplaceTtl() {
        assertThatThrownBy(() -> TestCluster.await(map("foo").replace("key", "new", 100)))
                .hasCauseInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked")
    public void testMapReplaceTtlWithPreviousValue() {
        TestCluster.await(map("foo").put("key", "old"));
        testMapReplaceTtl();
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked")
    public void testMapReplaceIfPresentTtl() {
        TestCluster.await(map("foo").put("key", "old"));
        testMapReplaceIfPresentTtlWhenNotPresent();
    }

    @Test
    @Override
    public void testMapReplaceIfPresentTtlWhenNotPresent() {
        assertThatThrownBy(() -> TestCluster.await(map("foo").replaceIfPresent("key", "old", "new", 100)))
                .hasCauseInstanceOf(UnsupportedOperationException.class);
    }
}
