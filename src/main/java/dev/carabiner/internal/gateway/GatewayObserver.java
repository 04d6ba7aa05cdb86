package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.protocol.Op;

/**
 * Receives the figures of every request at the gateways of one member. Called on any context, for
 * every request: an implementation must return at once and never throw.
 */
public interface GatewayObserver {
    /** Ignores everything. */
    GatewayObserver NONE = new GatewayObserver() {};

    /** A request was answered with a result, this many nanoseconds after it had been read. */
    default void succeeded(Gateway gateway, Op op, long nanos) {}

    /** A request was answered with an error, this many nanoseconds after it had been read. */
    default void failed(Gateway gateway, Op op, ErrorCode code, long nanos) {}

    /** A request was refused before it had reached a known operation. */
    default void refused(Gateway gateway, ErrorCode code) {}

    /** The HTTP gateway answered with this status, on any path. */
    default void responded(int status) {}

    /** A reader was closed to keep the {@link ResponseBudget}. */
    default void slowReaderClosed() {}

    /** A timer of the gateways' event loop fired this many nanoseconds late. */
    default void loopDelay(long nanos) {}
}
