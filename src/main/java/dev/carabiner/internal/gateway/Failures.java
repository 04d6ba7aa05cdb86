package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.operations.Session;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * The outermost error handler of every call: decides what a caller sees of a failure, and
 * logs bugs.
 */
public final class Failures {
    private static final System.Logger LOG = System.getLogger(Failures.class.getName());

    private Failures() {}

    /**
     * Calls an operation. A bug behind the gateway, thrown or returned, becomes a failed future
     * like any other failure.
     */
    public static Future<JsonObject> callCatching(Session session, RequestId request, String op, JsonObject args) {
        try {
            return session.call(request, op, args);
        } catch (RuntimeException thrown) {
            return Future.failedFuture(thrown);
        }
    }

    /**
     * Returns the failure to show to the caller. Anything but an {@link OperationFailure} is a bug,
     * and is logged here and nowhere else.
     */
    public static OperationFailure shown(String what, Throwable cause) {
        if (cause instanceof OperationFailure failure) {
            return failure;
        }
        LOG.log(System.Logger.Level.ERROR, () -> "A bug in " + what, cause);
        return new OperationFailure(ErrorCode.INTERNAL, "a bug in this member; see its log");
    }
}
