package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.RawRoute;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * The event-bus bridge for browsers, at {@code /eventbus}. It speaks the protocol of {@code SockJS}
 * and of Vert.x's bridge client, on a socket of its own, and without the event bus behind it.
 *
 * <p>Carabiner uses neither the {@code SockJSHandler} of Vert.x Web nor the bridge on top of it,
 * because they cannot follow the rules of the other gateways (read in version 5.1.6):
 *
 * <ul>
 *   <li>The bridge puts browser messages on the cluster's event bus, headers included, and relies
 *       on a list of permitted addresses. Here no browser message reaches the bus, so there is no
 *       address to protect.
 *   <li>The bridge cannot end a wait when the caller's socket closes, because that is not visible
 *       on the bus.
 *   <li>A paused {@code SockJSSocket} continues to read, and queues every message. So a client
 *       cannot be slowed down, and can fill the memory.
 *   <li>Its {@code writeQueueFull()} forgets messages as soon as they are passed to the WebSocket,
 *       whose queue is unbounded. So a browser that does not read can fill the memory too.
 *   <li>It does not distinguish a close by the client, a broken connection and a close by this
 *       member. Leases with {@code onClose: release} may end only in the first case.
 * </ul>
 *
 * <p>Here a bridge socket is a {@link WebSocketConnection} like any other, with the same session,
 * rates and bounds.
 *
 * <p>Only the WebSocket transports are served. The others poll: the end of their sockets is not
 * visible, so waits and leases of a closed page would remain.
 */
public final class BridgeGateway {
    private static final long ENTROPY = 1L << 32;

    private BridgeGateway() {}

    /**
     * Adds the routes of the bridge to a router: {@code info}, {@code websocket} (plain WebSocket
     * framing) and {@code SERVER/SESSION/websocket} (SockJS).
     *
     * @param sockets returns the gateway of the current context
     */
    public static void mount(Router router, Supplier<WebSocketGateway> sockets) {
        RawRoute.add(router, Set.of(), "/eventbus/info", (request, names) -> info(request.exchange()));
        RawRoute.add(
                router,
                Set.of(),
                "/eventbus/websocket",
                (request, names) -> sockets.get().accept(request, new BridgeFrames(BridgeFrames.Framing.NONE)));
        RawRoute.add(
                router,
                Set.of(),
                "/eventbus/{server}/{session}/websocket",
                (request, names) -> sockets.get().accept(request, new BridgeFrames(BridgeFrames.Framing.SOCKJS)));
    }

    private static void info(Exchange exchange) {
        HttpMethod method = exchange.request().method();
        if (method.equals(HttpMethod.OPTIONS)) {
            exchange.allow("GET, HEAD, OPTIONS");
        } else if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            exchange.notAllowed("GET, HEAD, OPTIONS");
        } else if (exchange.request().getHeader("Content-Length") != null
                && !"0".equals(exchange.request().getHeader("Content-Length"))) {
            exchange.fail(BadRequests.because("body", "some", "none"));
        } else {
            exchange.respond(new JsonObject()
                    .put("websocket", true)
                    .put("cookie_needed", false)
                    .put("origins", List.of("*:*")) // Required by the protocol; the Origin check decides.
                    .put("entropy", ThreadLocalRandom.current().nextLong(ENTROPY)));
        }
    }
}
