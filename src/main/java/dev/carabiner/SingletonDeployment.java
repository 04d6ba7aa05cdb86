package dev.carabiner;

import io.vertx.core.Future;
import java.util.Optional;

/**
 * A verticle that runs on one member at a time, as this member sees it. May be used from
 * any context.
 */
public interface SingletonDeployment {
    /**
     * The name under which the verticle is deployed. {@link Carabiner#election} with this name
     * tells which member runs it.
     */
    String name();

    /**
     * The leadership under which the verticle runs on this member; empty if it does not run here,
     * or has begun to stop.
     */
    Optional<Leadership> leadership();

    /**
     * Undeploys the verticle if it runs on this member, then lets another member run it. This
     * member never runs it again under this deployment.
     *
     * @return completes when the verticle has stopped and the release of its lease has ended. Never
     *     fails, and never completes if the verticle's {@code stop} method never completes. Called
     *     from that method, it completes at once. It waits at most 30 s for a {@code start} method
     *     that is in progress, which may be the caller.
     */
    Future<Void> close();
}
