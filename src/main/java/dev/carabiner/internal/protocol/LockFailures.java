package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Refusal;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/** Translates the refusals of a shard into the errors that gateways return. */
public final class LockFailures {
    /** The field in the details of a failure that names the format which the cluster still writes. */
    private static final String FORMAT = "format";

    private static final String RETRY_AFTER = "retryAfter";

    private LockFailures() {}

    /** The error for something that members of the release before would not understand. */
    public static OperationFailure needsFormat(String what, int needed, int written) {
        return new OperationFailure(
                ErrorCode.UNAVAILABLE,
                what + ": the cluster writes format " + written + " (expected: " + needed
                        + ", to which it changes once all members are upgraded)",
                JsonObject.of(FORMAT, written));
    }

    /** Whether an error is one of {@link #needsFormat}: the member is well, and has done nothing. */
    public static boolean isOfFormat(OperationFailure failure) {
        return failure.details().containsKey(FORMAT);
    }

    /** The error for a refusal, as {@code reader} may see it. */
    public static OperationFailure failure(LockReply.Refused refused, Principal reader) {
        JsonObject details = refused.view().map(view -> inUse(view, reader)).orElseGet(JsonObject::new);
        return new OperationFailure(code(refused.reason()), refused.message(), details);
    }

    public static OperationFailure failure(Refusal reason, String message) {
        return new OperationFailure(code(reason), message);
    }

    /** The error of a member that has no room for a request now. Nothing was done, and a retry may succeed. */
    public static OperationFailure saturated(String why) {
        return new OperationFailure(ErrorCode.TOO_MANY, why, JsonObject.of(RETRY_AFTER, 1));
    }

    /** Returns when to repeat a request that was refused for load; empty for any other failure. */
    public static Optional<Duration> retryAfter(Throwable failure) {
        return failure instanceof OperationFailure refused
                        && refused.code() == ErrorCode.TOO_MANY
                        && refused.details().getValue(RETRY_AFTER) instanceof Number seconds
                ? Optional.of(Duration.ofSeconds(Math.max(1, seconds.intValue())))
                : Optional.empty();
    }

    public static OperationFailure unavailable(String why) {
        return new OperationFailure(ErrorCode.UNAVAILABLE, why);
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
