package dev.carabiner;

import io.vertx.core.DeploymentOptions;
import java.time.Duration;

/**
 * How to deploy a verticle on one member at a time.
 *
 * @param ttl the time to live of the lease under which the verticle runs. If its member crashes,
 *     the takeover takes about this long, or longer if that member also owned the lock
 * @param stopping how long the verticle may take to stop; at most half of {@code ttl}. If the lease
 *     cannot be renewed, the member begins to undeploy the verticle this long before the lease
 *     ends. A longer time therefore shortens the outages that the verticle can run through: about 9
 *     s with a ttl of 30 s and 10 s for stopping.
 * @param deployment how each member deploys the verticle
 */
public record SingletonOptions(Duration ttl, Duration stopping, DeploymentOptions deployment) {
    public SingletonOptions {
        if (stopping.isNegative() || stopping.compareTo(ttl.dividedBy(2)) > 0) {
            throw new IllegalArgumentException(
                    "stopping: " + stopping + " (expected: zero to half of ttl, " + ttl.dividedBy(2) + ")");
        }
        deployment = new DeploymentOptions(deployment);
    }

    /** The defaults: a ttl of 30 s, of which 10 s are for stopping. */
    public static SingletonOptions defaults() {
        return new SingletonOptions(Duration.ofSeconds(30), Duration.ofSeconds(10), new DeploymentOptions());
    }

    /** The same options, with other times. */
    public SingletonOptions within(Duration otherTtl, Duration otherStopping) {
        return new SingletonOptions(otherTtl, otherStopping, deployment);
    }

    /** The same options, with other deployment options. */
    public SingletonOptions deployedBy(DeploymentOptions other) {
        return new SingletonOptions(ttl, stopping, other);
    }
}
