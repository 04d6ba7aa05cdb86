package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.mesh.MeshSettings;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;

/**
 * The server and the client of the event bus. Both can take new certificates while they are open,
 * but Vert.x shows neither, and copies their options through JSON, which loses all that could
 * change later. So this class reads two private fields of Vert.x.
 */
final class EventBusEnds {
    private static final Logger LOG = System.getLogger(EventBusEnds.class.getName());

    private final EventBus bus;

    private EventBusEnds(EventBus bus) {
        this.bus = bus;
    }

    static EventBusEnds of(EventBus bus) {
        return new EventBusEnds(bus);
    }

    /**
     * Uses the certificates of these sockets for new connections. Open ones stay. With another
     * release of Vert.x this may be impossible, and the log then says so.
     */
    Future<?> secure(MeshSettings.Sockets sockets) {
        NetServer server;
        NetClient client;
        try {
            server = (NetServer) read("server");
            client = (NetClient) read("client");
        } catch (ReflectiveOperationException | RuntimeException another) {
            LOG.log(
                    Level.WARNING,
                    "the event bus uses the old certificate until this member restarts: {0} (expected: a"
                            + " Vert.x whose event bus can reload certificates)",
                    another.toString());
            return Future.succeededFuture();
        }
        return server.updateSSLOptions(sockets.server().getSslOptions())
                .compose(updated -> client.updateSSLOptions(sockets.client().getSslOptions()));
    }

    private Object read(String name) throws ReflectiveOperationException {
        Field field = bus.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(bus);
    }
}
