package dev.carabiner.internal.gateway.server;

import dev.carabiner.Identity;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.RequestAuthenticator;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.ws.SocketTimeouts;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.vertx.HiddenVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/** The open gateways of a member: event bus, WebSocket and HTTP. */
public final class Gateways {
    private final HiddenVerticle deployment;
    private final GatewaysVerticle verticle;

    private Gateways(HiddenVerticle deployment, GatewaysVerticle verticle) {
        this.deployment = deployment;
        this.verticle = verticle;
    }

    /**
     * Opens all gateways. If no port is free, fails with a message that names the ports, and leaves
     * nothing open.
     *
     * @param readiness the check behind {@code /health/ready}
     * @param watch is notified of every request, and provides the content of {@code /metrics}
     */
    public static Future<Gateways> open(
            Vertx vertx,
            Operations operations,
            Readiness readiness,
            GatewaySettings settings,
            GatewayInstrumentation watch) {
        return open(
                vertx,
                operations,
                readiness,
                settings,
                SocketTimeouts.DEFAULT,
                watch,
                ResponseBudget.ofHeap(watch.observer()::slowReaderClosed));
    }

    static Future<Gateways> open(
            Vertx vertx,
            Operations operations,
            Readiness readiness,
            GatewaySettings settings,
            SocketTimeouts times,
            GatewayInstrumentation watch,
            ResponseBudget budget) {
        // Use a verticle, so that Vert.x stops it before it closes its server. In the other order,
        // sockets that this member closes would look like sockets closed by their clients.
        GatewaysVerticle verticle = new GatewaysVerticle(operations, readiness, settings, times, watch, budget);
        return HiddenVerticle.deploy(vertx, verticle).map(deployment -> new Gateways(deployment, verticle));
    }

    /**
     * The port of HTTP and WebSocket.
     *
     * @throws IllegalStateException if the settings name none
     */
    public int actualPort() {
        return verticle.actualPort().orElseThrow(() -> new IllegalStateException("this member has no HTTP port"));
    }

    /**
     * Builds a router with HTTP, WebSocket and dashboard, for the server of an application. Clients
     * authenticate as at the member's own port. May be called from any context.
     */
    public Router router() {
        return verticle.router(RequestAuthenticator::new);
    }

    /**
     * Builds a router like {@link #router()}, where the application identifies the callers.
     *
     * @param identities returns the identity of the user behind a request; empty: it has none
     */
    public Router router(Function<RoutingContext, Optional<Identity>> identities) {
        return verticle.router(own -> new RequestAuthenticator(own, identities));
    }

    /**
     * Closes all gateways. Requests in progress are answered, waits with {@code unavailable}, and
     * sockets are closed with 1001. Sessions end as closed by the server: leases live on, and waits
     * keep their places for callers that ask another member. Completes when the last connection is
     * gone. Requests in progress can delay that by about 10 s.
     */
    public Future<Void> close() {
        return deployment.undeploy();
    }
}
