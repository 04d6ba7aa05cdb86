package dev.carabiner.internal.gateway;

import java.util.Optional;

/**
 * What observes the gateways of a member.
 *
 * @param observer is notified of every request
 * @param metrics the content of {@code GET /metrics}; without it that path does not exist
 */
public record GatewayInstrumentation(GatewayObserver observer, Optional<MetricsPage> metrics) {
    /** Observes nothing. */
    public static final GatewayInstrumentation NONE =
            new GatewayInstrumentation(GatewayObserver.NONE, Optional.empty());
}
