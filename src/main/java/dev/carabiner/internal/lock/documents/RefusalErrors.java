package dev.carabiner.internal.lock.documents;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.protocol.ErrorDetails;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Translates the refusals of a shard into the errors that gateways return. */
public final class RefusalErrors {
    private RefusalErrors() {}

    /** The error for a refusal, as {@code reader} may see it. */
    public static OperationFailure of(LockReply.Refused refused, Principal reader) {
        OperationFailure failure = of(refused.reason(), refused.message());
        refused.view().ifPresent(view -> failure.details().mergeIn(inUse(view, reader)));
        return failure;
    }

    public static OperationFailure of(Refusal reason, String message) {
        JsonObject details = reason == Refusal.CONFLICT ? ErrorDetails.ofConflict(message) : new JsonObject();
        return new OperationFailure(code(reason), message, details);
    }

    /** The holders of the lock and the number of waiters, for a caller that did not get it. */
    private static JsonObject inUse(LockView view, Principal reader) {
        JsonObject document =
                LockDocuments.of(view, Optional.empty(), 0, reader).toJson();
        return new JsonObject().put("holders", document.getJsonArray("holders")).put("waiting", view.waiting());
    }

    private static ErrorCode code(Refusal reason) {
        return switch (reason) {
            case HELD -> ErrorCode.HELD;
            case CONFLICT -> ErrorCode.CONFLICT;
            case LOST -> ErrorCode.LOST;
            case TOO_MANY -> ErrorCode.TOO_MANY;
            case FORBIDDEN -> ErrorCode.FORBIDDEN;
            case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
        };
    }
}
