package dev.carabiner;

import io.vertx.core.json.JsonObject;

/**
 * The failure of an operation, with a code of {@link ErrorCode}. It is an expected outcome, so it
 * has no stack trace.
 */
public final class OperationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final transient JsonObject details;

    public OperationFailure(ErrorCode code, String message) {
        this(code, message, new JsonObject());
    }

    public OperationFailure(ErrorCode code, String message, JsonObject details) {
        super(message, null, false, false);
        this.code = code;
        this.details = details;
    }

    public ErrorCode code() {
        return code;
    }

    public JsonObject details() {
        return details;
    }

    /** The failure as every gateway reports it: {@code {"code", "message", "details"}}. */
    public JsonObject toJson() {
        return new JsonObject()
                .put("code", code.label())
                .put("message", getMessage())
                .put("details", details);
    }
}
