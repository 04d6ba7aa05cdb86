package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.LibraryVersions;
import io.vertx.core.Vertx;
import io.vertx.core.spi.VerticleFactory;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns when a clustered Vert.x uses its own Hazelcast cluster manager although Carabiner is there.
 * Carabiner does not register its manager as a service, because adding the jar would then move a
 * running application to another cluster.
 *
 * <p>This is a verticle factory only because no other service gets to see a Vert.x that has
 * started; it deploys nothing. Every Vert.x loads it, also one without Hazelcast, so it knows the
 * managers by their names.
 */
public final class StockManagerWarning implements VerticleFactory {
    private static final String STOCK = "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager";

    @Override
    public String prefix() {
        return "carabiner";
    }

    @Override
    public void init(Vertx vertx) {
        if (LibraryVersions.vertxTooOld().isPresent()) {
            return; // It is not ready for the calls below, and may never use Carabiner.
        }
        vertx.unregisterVerticleFactory(this);
        Object manager = vertx.isClustered() ? Contexts.clusterManager(vertx) : null;
        if (manager != null && isStock(manager)) {
            System.getLogger(StockManagerWarning.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "this Vert.x uses the stock HazelcastClusterManager, whose getLock can grant one lock to"
                                    + " many callers at once; Carabiner serves getLock only with"
                                    + " withClusterManager(new CarabinerClusterManager())");
        }
    }

    private static boolean isStock(Object manager) {
        List<Class<?>> types = Stream.<Class<?>>iterate(manager.getClass(), type -> type != null, Class::getSuperclass)
                .toList();
        return types.stream().anyMatch(type -> type.getName().equals(STOCK))
                && types.stream()
                        .noneMatch(type -> type.getPackageName().equals(StockManagerWarning.class.getPackageName()));
    }
}
