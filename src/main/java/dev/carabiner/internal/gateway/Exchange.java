package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * One HTTP request and its one response. Responding twice, or after the client has disconnected,
 * does nothing.
 *
 * @param query the decoded query parameters
 * @param budget counts the response until it is sent
 */
public record Exchange(HttpServerRequest request, Map<String, String> query, ResponseBudget budget) {
    /** The id of this request in logs. */
    public RequestId id() {
        return new RequestId(request.response().headers().get(RequestIds.HEADER));
    }

    /** Gives the request its id. Call this first, so that every response carries the id. */
    public static void name(HttpServerRequest request, RequestIds ids) {
        request.response()
                .putHeader(
                        RequestIds.HEADER,
                        ids.of(request.getHeader(RequestIds.HEADER)).text());
    }

    public void respond(JsonObject result) {
        respond(200, result);
    }

    public void respond(int status, JsonObject body) {
        HttpServerResponse response = request.response();
        if (response.ended() || response.closed()) {
            return;
        }
        // Encode to a string first: encoding straight to bytes would throw on a lone surrogate in
        // an echoed value.
        Buffer bytes = Buffer.buffer(encoded(body));
        response.setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .putHeader("Content-Length", Integer.toString(bytes.length())); // Set explicitly, for HEAD.
        // Without Retry-After, OkHttp repeats a request after a 408 by itself, and so waits twice.
        if (status == ErrorCode.UNAVAILABLE.status()
                || status == ErrorCode.TOO_MANY.status()
                || status == ErrorCode.TIMEOUT.status()) {
            response.putHeader("Retry-After", retryAfter(body));
        }
        if (status == ErrorCode.UNAUTHENTICATED.status()) {
            response.putHeader("WWW-Authenticate", RequestAuthenticator.challenge(request));
        }
        if (status == ErrorCode.FORBIDDEN.status()
                && body.getValue("error") instanceof JsonObject error
                && error.getJsonObject("details").containsKey("scope")) {
            response.putHeader("WWW-Authenticate", "Bearer error=\"insufficient_scope\"");
        }
        end(bytes);
    }

    /** Responds with a result that the client may cache, and revalidate by its tag. */
    public void respondRevalidated(JsonObject result) {
        respond(Representation.of(Buffer.buffer(encoded(result)), "application/json", Representation.REVALIDATED));
    }

    /** Responds with this content, or with 304 if the client already has it. */
    public void respond(Representation content) {
        HttpServerResponse response = request.response();
        if (response.ended() || response.closed()) {
            return;
        }
        response.putHeader("ETag", content.tag())
                .putHeader("Cache-Control", content.caching())
                .putHeader("X-Content-Type-Options", "nosniff");
        if (content.isKnownTo(request)) {
            end(304);
            return;
        }
        response.putHeader("Content-Type", content.type())
                .putHeader("Content-Length", Integer.toString(content.bytes().length()));
        end(content.bytes());
    }

    /** Sends the headers that are set, and this body. The headers must include its length. */
    public void end(Buffer body) {
        HttpOutput.end(request, body, budget);
    }

    /** Sends the headers that are set, with this status and no body. */
    public void end(int status) {
        request.response().setStatusCode(status);
        end(Buffer.buffer());
    }

    /** Responds with the error, in the form of the error table. */
    public void fail(Throwable cause) {
        OperationFailure failure = Failures.shown(request.method() + " " + request.path(), cause);
        respond(failure.code().status(), new JsonObject().put("error", failure.toJson()));
    }

    /** The delay in whole seconds: 1 unless the failure gives another. */
    private static String retryAfter(JsonObject body) {
        boolean hasRetryAfter = body.getValue("error") instanceof JsonObject error
                && error.getValue("details") instanceof JsonObject details
                && details.getValue("retryAfter") instanceof Long;
        return hasRetryAfter
                ? body.getJsonObject("error")
                        .getJsonObject("details")
                        .getValue("retryAfter")
                        .toString()
                : "1";
    }

    /** Responds to OPTIONS. */
    public void allow(String methods) {
        request.response().putHeader("Allow", methods);
        end(204);
    }

    /** Answers that the path does not support the method. */
    public void notAllowed(String methods) {
        request.response().putHeader("Allow", methods);
        fail(new OperationFailure(
                ErrorCode.METHOD_NOT_ALLOWED, "method: " + request.method() + " (expected: one of " + methods + ")"));
    }

    private static String encoded(JsonObject body) {
        try {
            return OwnJson.text(body);
        } catch (RuntimeException bug) {
            // The result contains a value that is not JSON. Without this response the client would
            // wait forever.
            return OwnJson.text(new JsonObject()
                    .put(
                            "error",
                            Failures.shown("the encoding of a result", bug).toJson()));
        }
    }
}
