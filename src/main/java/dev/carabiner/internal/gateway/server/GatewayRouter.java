package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.gateway.http.Contract;
import dev.carabiner.internal.gateway.http.Health;
import dev.carabiner.internal.gateway.http.HttpRoutes;
import dev.carabiner.internal.gateway.http.MetricsEndpoint;
import dev.carabiner.internal.gateway.ws.BridgeGateway;
import dev.carabiner.internal.gateway.ws.WebSocketGateway;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.Optional;

/**
 * Builds routers with all routes of HTTP, WebSocket and dashboard. The member's own server uses
 * one, and applications mount others in theirs.
 */
record GatewayRouter(
        Vertx vertx, Contract contract, WebGateways gateways, Health health, Optional<MetricsEndpoint> metrics) {
    /** @param filter checks every request before any route sees it */
    Router build(RequestFilter filter) {
        Router router = Router.router(vertx);
        filter.mount(router);
        HttpRoutes routes = new HttpRoutes(contract, gateways::http, health);
        metrics.ifPresent(routes::show);
        routes.mount(router);
        WebSocketGateway.mount(router, gateways::webSocket);
        BridgeGateway.mount(router, gateways::webSocket);
        filter.mountEnd(router);
        return router;
    }
}
