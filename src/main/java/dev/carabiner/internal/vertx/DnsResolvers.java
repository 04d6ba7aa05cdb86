package dev.carabiner.internal.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.List;

/**
 * Keeps {@code Vertx.close()} from waiting for ever. Each event loop gets a DNS resolver with its first
 * connection. Since 5.2.4, Vert.x closes the resolvers that it has, and then waits for all their
 * sockets, also for that of a resolver that came in between. A leaving member's last message on the
 * event bus can open such a first connection.
 */
public final class DnsResolvers {
    private DnsResolvers() {}

    /** Gives each event loop its resolver as Vert.x begins to close, so that none can come later. */
    public static void createAllOnClose(Vertx vertx) {
        VertxInternal internal = (VertxInternal) vertx;
        Contexts.onClose(vertx, done -> {
            try {
                for (var loops : List.of(internal.eventLoopGroup(), internal.acceptorEventLoopGroup())) {
                    loops.forEach(internal.nameResolver().nettyAddressResolverGroup()::getResolver);
                }
            } finally {
                done.succeed();
            }
        });
    }
}
