package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RequestBody;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Reads whole bodies, up to a size limit and within a time limit. The body handler of Vert.x Web
 * does not fit: it parses forms and uploads, and would treat a JSON body as a form if its content
 * type says so, which is the default of curl.
 */
public final class BodyReader {
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(15);
    /**
     * How long to read and drop the rest of a refused body, so that the client can receive
     * the refusal.
     */
    private static final long DROP_TIMEOUT_SECONDS = 2;

    private final Vertx vertx;
    private final int maxBytes;
    private final Duration timeToArrive;

    public BodyReader(Vertx vertx, int maxBytes) {
        this(vertx, maxBytes, BODY_TIMEOUT);
    }

    BodyReader(Vertx vertx, int maxBytes, Duration timeToArrive) {
        this.vertx = vertx;
        this.maxBytes = maxBytes;
        this.timeToArrive = timeToArrive;
    }

    /**
     * Reads the body, or takes it from the handler of an application that has read it
     * already. Fails with {@code too_large} or {@code bad_request}; after a refusal it also
     * closes the connection.
     */
    Future<Buffer> read(AdmittedRequest request) {
        return request.request().isEnded()
                ? alreadyRead(request.request(), request.context().body())
                : read(request.request());
    }

    private Future<Buffer> alreadyRead(HttpServerRequest request, RequestBody body) {
        Buffer bytes = Objects.requireNonNullElseGet(body.buffer(), Buffer::buffer);
        if (bytes.length() > maxBytes) {
            return Future.failedFuture(tooLarge());
        }
        if (bytes.length() == 0
                && (declaredLength(request) > 0 || HeaderCheck.isLast(request) || isMultipart(request))) {
            // The handler has kept no bytes, as for a form. Do not treat that as an empty body.
            return Future.failedFuture(BadRequests.because(
                    "body",
                    "read by another handler of the application",
                    "no earlier handler, or one that keeps the body"));
        }
        return Future.succeededFuture(bytes);
    }

    /** A multipart body is never empty, but over HTTP/2 it may lack a Content-Length. */
    private static boolean isMultipart(HttpServerRequest request) {
        return String.valueOf(request.getHeader("Content-Type"))
                .toLowerCase(Locale.ROOT)
                .startsWith("multipart/");
    }

    Future<Buffer> read(HttpServerRequest request) {
        if (declaredLength(request) > maxBytes) {
            closeAfterDropping(request);
            return Future.failedFuture(tooLarge());
        }
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            request.response().writeContinue().onFailure(gone -> {});
        }
        Promise<Buffer> promise = Promise.promise();
        Buffer body = Buffer.buffer();
        long timer = vertx.setTimer(
                timeToArrive.toMillis(),
                id -> refuse(
                        request,
                        promise,
                        BadRequests.because(
                                "body",
                                "not received within " + timeToArrive.toSeconds() + " s",
                                "the whole body within that time")));
        request.handler(part -> {
            if (promise.future().isComplete()) {
                return;
            }
            if (body.length() + part.length() <= maxBytes) {
                body.appendBuffer(part);
            } else {
                refuse(request, promise, tooLarge());
            }
        });
        request.exceptionHandler(broken -> promise.tryFail(BadRequests.because("body", "cut off", "the whole body")));
        request.endHandler(end -> promise.tryComplete(body));
        request.resume(); // A handler of the application may have paused it.
        return promise.future().onComplete(done -> vertx.cancelTimer(timer));
    }

    private void refuse(HttpServerRequest request, Promise<Buffer> promise, OperationFailure why) {
        if (!promise.future().isComplete()) {
            closeAfterDropping(request); // Set the header first: the failure triggers the response at once.
            promise.fail(why);
        }
    }

    private static long declaredLength(HttpServerRequest request) {
        String length = request.getHeader("Content-Length");
        // The decoder has already refused lengths that are not numbers. A length too long to parse
        // is too large anyway.
        return length == null ? 0 : length.length() > 18 ? Long.MAX_VALUE : Long.parseLong(length.trim());
    }

    private void closeAfterDropping(HttpServerRequest request) {
        if (request.version() != HttpVersion.HTTP_2) {
            request.response().putHeader("Connection", "close");
        }
        request.handler(dropped -> {});
        vertx.setTimer(TimeUnit.SECONDS.toMillis(DROP_TIMEOUT_SECONDS), id -> {
            // In HTTP/2, the connection carries other requests too.
            Future<Void> cut = request.version() == HttpVersion.HTTP_2
                    ? request.response().reset()
                    : request.connection().close();
            cut.onFailure(gone -> {});
        });
    }

    private OperationFailure tooLarge() {
        return new OperationFailure(
                ErrorCode.TOO_LARGE,
                "body: too many bytes (expected: at most " + maxBytes + ", the setting limits.body)");
    }
}
