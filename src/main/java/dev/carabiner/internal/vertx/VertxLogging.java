package dev.carabiner.internal.vertx;

import io.vertx.core.internal.logging.LoggerFactory;

/** Lets Vert.x look for a log library before Netty does. */
public final class VertxLogging {
    private VertxLogging() {}

    /**
     * Call this before the first {@code VertxOptions}, which starts Netty. SLF4J warns its first
     * user if it has no provider. Vert.x hides that warning, and Netty does not.
     */
    public static void initialize() {
        var _ = LoggerFactory.getLogger(VertxLogging.class);
    }
}
