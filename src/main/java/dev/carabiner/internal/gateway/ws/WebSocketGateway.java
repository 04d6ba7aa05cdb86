package dev.carabiner.internal.gateway.ws;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.RawRoute;
import dev.carabiner.internal.gateway.limits.ConcurrencyLimit;
import dev.carabiner.internal.gateway.limits.ConnectionLimiter;
import dev.carabiner.internal.gateway.limits.ReceivedBytes;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.vertx.Channels;
import dev.carabiner.internal.vertx.Contexts;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketServerExtensionHandler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.Router;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Offers the operations over WebSockets: one session for each socket, pipelined requests, and each
 * response as soon as it is ready.
 */
public final class WebSocketGateway {
    /** Sixteen bytes in base64. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");

    private static final String SUBPROTOCOL = "Sec-WebSocket-Protocol";
    private static final String VERSION_HEADER = "Sec-WebSocket-Version";
    private static final String VERSION = "13";

    private final Context context;
    private final ObservedOperations operations;
    private final ConcurrencyLimit open;
    private final ConnectionLimiter limiter;
    private final SocketLimits limits;

    // Owned by the context that serves the sockets.
    private final Set<WebSocketConnection> connections = new HashSet<>();
    private final Promise<Void> empty = Promise.promise();
    private boolean closing;

    /**
     * @param context the context that serves the sockets
     * @param open counts the sockets, those of other contexts included
     */
    public WebSocketGateway(
            Context context,
            ObservedOperations operations,
            ConnectionLimiter limiter,
            SocketLimits limits,
            ConcurrencyLimit open) {
        this.context = context;
        this.operations = operations;
        this.limiter = limiter;
        this.limits = limits;
        this.open = open;
    }

    /**
     * Adds the route of the sockets to a router.
     *
     * @param gateway returns the gateway of the current context
     */
    public static void mount(Router router, Supplier<WebSocketGateway> gateway) {
        RawRoute.add(
                router, Set.of(), "/v1/ws", (request, names) -> gateway.get().accept(request));
    }

    private void accept(AdmittedRequest admitted) {
        List<String> offered = admitted.request().headers().getAll(SUBPROTOCOL);
        accept(admitted, JsonFrames.offered(offered, limits));
    }

    /**
     * Turns the request into a WebSocket connection, or responds with an error.
     *
     * @throws OperationFailure {@code unauthenticated}
     */
    void accept(AdmittedRequest admitted, Subprotocol subprotocol) {
        Exchange exchange = admitted.exchange();
        HttpServerRequest request = admitted.request();
        if (request.method().equals(HttpMethod.OPTIONS)) {
            exchange.allow("GET, OPTIONS");
        } else if (!request.method().equals(HttpMethod.GET)) {
            exchange.notAllowed("GET, OPTIONS");
        } else if (!"websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            exchange.fail(BadRequests.because("Upgrade", "not a WebSocket handshake", "websocket"));
        } else if (!VERSION.equals(request.getHeader(VERSION_HEADER))) {
            request.response().putHeader(VERSION_HEADER, VERSION); // RFC 6455, section 4.4.
            String version = request.getHeader(VERSION_HEADER);
            exchange.fail(BadRequests.because(
                    VERSION_HEADER, version == null ? "missing" : BadRequests.printable(version), VERSION));
        } else if (!isHandshake(request)) {
            exchange.fail(notUnderstood());
        } else if (hasBody(request)) {
            // The server would wait for the body, for as long as the client likes.
            exchange.fail(BadRequests.because("handshake", "with a body", "one without"));
        } else if (request.isEnded()) {
            exchange.fail(BadRequests.because(
                    "handshake",
                    "read by another handler of the application",
                    "no earlier handler, or one that pauses the request"));
        } else if (closing) {
            exchange.fail(new OperationFailure(ErrorCode.UNAVAILABLE, "this member is leaving; try another one"));
        } else {
            open.requireRoom();
            SocketPrincipal principal = new SocketPrincipal(operations, admitted.sender());
            refuseCompression(channel(request.connection()));
            // Set here and not in the options of the server, which may belong to an application.
            subprotocol.name().ifPresent(name -> request.response().putHeader(SUBPROTOCOL, name));
            request.toWebSocket()
                    .onSuccess(socket -> {
                        ReceivedBytes.of(channel(request.connection())).ifPresent(count -> count.dropHeaders(request));
                        begin(request.connection(), socket, principal, subprotocol);
                    })
                    .onFailure(refused -> exchange.fail(notUnderstood()));
        }
    }

    /** Checks the handshake before the server, which would report errors in its own format. */
    private static boolean isHandshake(HttpServerRequest request) {
        String connection = String.valueOf(request.getHeader("Connection")).toLowerCase(Locale.ROOT);
        return connection.contains("upgrade")
                && KEY.matcher(String.valueOf(request.getHeader("Sec-WebSocket-Key")))
                        .matches();
    }

    private static boolean hasBody(HttpServerRequest request) {
        return request.headers().contains("Transfer-Encoding")
                || !Objects.requireNonNullElse(request.getHeader("Content-Length"), "0")
                        .equals("0");
    }

    private static OperationFailure notUnderstood() {
        return BadRequests.because(
                "handshake", "not understood", "Connection: Upgrade, and a Sec-WebSocket-Key of 16 bytes in base64");
    }

    /**
     * Keeps compression off, which the server of an application may offer: a small compressed frame
     * can expand to a very large one.
     */
    private static void refuseCompression(Channel channel) {
        if (channel.pipeline().get(WebSocketServerExtensionHandler.class) != null) {
            channel.pipeline().remove(WebSocketServerExtensionHandler.class);
        }
    }

    private void begin(
            HttpConnection connection, ServerWebSocket socket, SocketPrincipal principal, Subprotocol subprotocol) {
        limiter.upgraded(connection);
        WebSocketConnection opened = new WebSocketConnection(
                socket, channel(connection), context, operations, principal, limits, subprotocol);
        connections.add(opened);
        ServerShutdown.install(channel(connection), () -> Contexts.emit(context, opened, WebSocketConnection::abandon));
        open.opened();
        opened.onClosed(() -> {
            limiter.closed(connection);
            connections.remove(opened);
            open.closed();
            completeIfEmpty();
        });
        if (closing) {
            opened.stop(); // close() came during the handshake, and missed this one.
        }
    }

    /** Returns the Netty channel. The socket belongs to the router, and hides its channel. */
    private static Channel channel(HttpConnection connection) {
        return Channels.of(connection).channel();
    }

    /**
     * Closes every socket at once, because the application closes the server that has accepted
     * them. Otherwise it would look as if the clients had closed them, and their leases would end.
     */
    public void abandon() {
        closing = true;
        List.copyOf(connections).forEach(WebSocketConnection::abandon);
    }

    /** Checks the timeouts of all clients; called several times a second. */
    public void tick(long nowNanos) {
        List.copyOf(connections).forEach(each -> each.tick(nowNanos));
    }

    /**
     * Closes every socket. Completes when the last one is gone. Call {@link #tick} until then: it
     * cuts sockets that do not close by themselves, and closing the server would not wait for them.
     */
    public Future<Void> close() {
        closing = true;
        List.copyOf(connections).forEach(WebSocketConnection::stop);
        completeIfEmpty();
        return empty.future();
    }

    private void completeIfEmpty() {
        if (closing && connections.isEmpty()) {
            empty.tryComplete();
        }
    }
}
