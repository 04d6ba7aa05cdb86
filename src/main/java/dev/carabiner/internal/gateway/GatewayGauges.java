package dev.carabiner.internal.gateway;

import dev.carabiner.internal.gateway.limits.ResponseBudget;

/**
 * What the gateways of one member hold at one moment.
 *
 * @param connections HTTP and WebSocket connections together
 * @param sockets WebSockets only
 * @param unsentBytes what counts against the {@link ResponseBudget}
 */
public record GatewayGauges(int connections, int sockets, long unsentBytes) {}
