package dev.carabiner.internal.gateway;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonObject;

/** Refuses requests that make sense only over a WebSocket. */
public final class WebSocketOnlyCheck {
    private WebSocketOnlyCheck() {}

    /**
     * Refuses arguments that a gateway without sockets would accept but never honour: a lease that
     * ends when its socket closes, and events.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static void refuse(String op, JsonObject args) {
        if (op.equals(Op.LOCK_ACQUIRE.label())
                && args.getValue("onClose") instanceof String word
                && word.equalsIgnoreCase("release")) {
            throw BadRequests.of("onClose", word, "keep; release needs a WebSocket");
        }
        if (op.equals(Op.WATCH_START.label()) || op.equals(Op.WATCH_STOP.label())) {
            throw BadRequests.of("op", op, "an operation without events; watching needs a WebSocket");
        }
    }
}
