package dev.carabiner.cluster;

import com.hazelcast.config.Config;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;

/**
 * An application with a Hazelcast {@code Config} of its own, whose {@code data.dir} can only come from the
 * environment. It counts its start, tries a lock, prints both outcomes, and dies without a release.
 */
public final class DurableApplication {
    /** Longer than {@code locks.coldStartGrace}, after which a lost lease would be granted again. */
    private static final long WAIT_MILLIS = 3_000;

    private DurableApplication() {}

    public static void main(String[] args) {
        try {
            System.out.println(run(config(Integer.parseInt(args[0]))));
        } catch (RuntimeException | AssertionError failure) {
            System.out.println(failure);
        }
        Runtime.getRuntime().halt(0);
    }

    private static String run(Config config) {
        SharedData shared = TestCluster.await(Vertx.builder()
                        .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                        .withClusterManager(new CarabinerClusterManager(config))
                        .buildClustered())
                .sharedData();
        long start = TestCluster.await(shared.getCounter("starts").compose(Counter::incrementAndGet));
        // A free lock first, so that a timeout cannot come from a member that does not serve yet.
        Future<String> kept = shared.getLockWithTimeout("start-" + start, TestCluster.TIMEOUT.toMillis())
                .compose(serving -> shared.getLockWithTimeout("kept", WAIT_MILLIS)
                        .map("granted")
                        .otherwise(Throwable::getMessage));
        return "start " + start + ": " + TestCluster.await(kept);
    }

    private static Config config(int port) {
        Config config = new Config().setClusterName("durable-application");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false).setPublicAddress("127.0.0.1");
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        return config;
    }
}
