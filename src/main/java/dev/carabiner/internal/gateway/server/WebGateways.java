package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.http.BodyReader;
import dev.carabiner.internal.gateway.http.HttpGateway;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ConcurrencyLimit;
import dev.carabiner.internal.gateway.limits.ConnectionLimiter;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.BacklogBudget;
import dev.carabiner.internal.gateway.ws.EventDispatcher;
import dev.carabiner.internal.gateway.ws.SocketLimits;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.gateway.ws.WebSocketGateway;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The HTTP and WebSocket gateways, one pair for each context that serves requests: the member's own
 * server has one context, and each server of an application that mounts the router has others. So
 * the state of a request or a socket belongs to one context, whichever server has accepted it. What
 * is counted over all contexts together is thread-safe.
 */
final class WebGateways {
    private static final long TICK_INTERVAL_MILLIS = 250;

    private final GatewaySettings settings;
    private final ObservedOperations http;
    private final ObservedOperations webSocket;
    private final SocketLimits limits;
    private final ConcurrencyLimit requests;
    private final ConcurrencyLimit sockets;
    private final ConcurrentMap<Context, Pair> byContext = new ConcurrentHashMap<>();

    private volatile boolean closing;

    /** The gateways of one context. */
    private record Pair(HttpGateway http, WebSocketGateway sockets) {
        Future<Void> close() {
            return Future.join(http.close(), sockets.close()).mapEmpty();
        }
    }

    WebGateways(
            GatewaySettings settings,
            SocketTimeouts times,
            ClientRates rates,
            ResponseBudget budget,
            ObservedOperations http,
            ObservedOperations webSocket) {
        this.settings = settings;
        this.http = http;
        this.webSocket = webSocket;
        this.limits = new SocketLimits(
                settings.frame(), times, rates, BacklogBudget.ofHeap(), budget, EventDispatcher.ofHeap());
        this.requests = new ConcurrencyLimit("requests", settings.connections());
        this.sockets = new ConcurrencyLimit("sockets", settings.connections());
    }

    /** Opens the gateways of the member's own server on the current context. */
    void open(ConnectionLimiter limiter) {
        Context context = context();
        byContext.put(context, pair(context, limiter));
    }

    HttpGateway http() {
        return current().http;
    }

    WebSocketGateway webSocket() {
        return current().sockets;
    }

    int openSockets() {
        return sockets.now();
    }

    private static Context context() {
        return Contexts.root(Objects.requireNonNull(Vertx.currentContext(), "no context"));
    }

    private Pair current() {
        Context context = context();
        Pair pair = byContext.get(context);
        if (pair == null) {
            pair = begin(context);
        }
        if (closing) {
            pair.close().onFailure(never -> {}); // close() may have missed it. Safe to repeat.
        }
        return pair;
    }

    private Pair begin(Context context) {
        // An application's server limits its own connections, so this limiter stays empty.
        Pair pair = pair(context, new ConnectionLimiter(settings.connections()));
        byContext.put(context, pair);
        Contexts.onClose(context, closed -> {
            byContext.remove(context);
            context.runOnContext(now -> pair.sockets.abandon());
            closed.succeed();
        });
        return pair;
    }

    private Pair pair(Context context, ConnectionLimiter limiter) {
        Pair pair = new Pair(
                new HttpGateway(context, http, new BodyReader(settings.body()), requests),
                new WebSocketGateway(context, webSocket, limiter, limits, sockets));
        long _ = Contexts.setPeriodic(context, TICK_INTERVAL_MILLIS, id -> {
            long now = System.nanoTime();
            pair.sockets.tick(now);
            limiter.sweep(now);
        });
        return pair;
    }

    /**
     * Closes all gateways. Requests in progress are answered, waits with {@code unavailable}, and
     * sockets are closed with 1001.
     */
    Future<Void> close() {
        closing = true;
        return Future.join(List.copyOf(byContext.entrySet()).stream()
                        .map(entry -> {
                            Promise<Void> closed = Promise.promise();
                            entry.getKey()
                                    .runOnContext(
                                            now -> entry.getValue().close().onComplete(closed));
                            return closed.future();
                        })
                        .toList())
                .mapEmpty();
    }
}
