package dev.carabiner.internal.hazelcast;

import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.lang.reflect.Field;
import java.util.concurrent.ExecutorService;

/**
 * The thread on which the stock cluster manager reports changes of consumers. It outlives the
 * manager, and keeps the application's class loader. Only private fields lead to it.
 */
final class ThrottlingThread {
    private static final System.Logger LOG = System.getLogger(ThrottlingThread.class.getName());

    private ThrottlingThread() {}

    /** Ends the thread of a manager that has left, if this release of Vert.x allows that. */
    static void stop(HazelcastClusterManager manager) {
        try {
            Object subscriptions = read(HazelcastClusterManager.class, manager, "subsMapHelper");
            Object throttling = read(subscriptions.getClass(), subscriptions, "throttling");
            ((ExecutorService) read(throttling.getClass(), throttling, "executorService")).shutdown();
        } catch (ReflectiveOperationException | RuntimeException another) {
            LOG.log(System.Logger.Level.DEBUG, "the throttling thread of Vert.x stays", another);
        }
    }

    private static Object read(Class<?> type, Object owner, String name) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
