package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Leadership;
import io.vertx.core.Future;

/**
 * Deploys and undeploys the verticle of a singleton. This is a port, so that tests can replace it.
 * Used on the holder's context; its futures complete on any thread.
 */
public interface Deployer {
    /** Returns the id of the deployment. */
    Future<String> deploy(Leadership leadership);

    /** Completes when the verticle has stopped, also if other code had begun to undeploy it. */
    Future<Void> undeploy(String id);

    /** Completes when the verticle has stopped, also if other code undeployed it. */
    Future<Void> undeployed(String id);
}
