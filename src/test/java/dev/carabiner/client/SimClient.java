package dev.carabiner.client;

import dev.carabiner.internal.gateway.ws.SimGateway;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.SimVertx;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The link of a {@link CarabinerClient}, on simulated time and sockets. */
public final class SimClient {
    private final ReconnectingSocket socket;
    private final JsonLink link;

    /** Begins to connect to a random one of these members, which go by their IP addresses. */
    public SimClient(SimScheduler scheduler, SimContext loop, Map<String, SimGateway> members) {
        Vertx vertx = SimVertx.on(loop, () -> new SimWebSocket(loop, members).asVertxSocket());
        ClientOptions options = ClientOptions.of(members.keySet().stream()
                        .map(ip -> "ws://" + ip + ":8080")
                        .toArray(String[]::new))
                .connectingInBackground();
        this.socket = new ReconnectingSocket(
                new LinkLoop(vertx, vertx.getOrCreateContext(), loop, loop),
                options,
                new Credentials(options, Optional.empty()),
                new Random(scheduler.random().nextLong()));
        this.link = new JsonLink(
                socket::callForLocks, socket::bulkBytes, socket::welcome, socket::outage, socket::servedNanos);
        socket.listeners()
                .onDisconnect(
                        () -> scheduler.note(loop + " moves: " + socket.outage().orElseThrow()));
        socket.listeners().onDisconnect(link::disconnected);
        socket.listeners().onEvent(link::onEvent);
        socket.listeners().onReconnect(link::reconnected);
        socket.listeners().onClusterChange(link::allLost);
        var _ = socket.open();
    }

    public LockLink link() {
        return link;
    }

    /** The IP address of the current member. */
    public Optional<String> member() {
        return socket.member().map(Address::host);
    }

    public void onDisconnect(Runnable listener) {
        socket.listeners().onDisconnect(listener);
    }
}
