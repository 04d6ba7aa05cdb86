package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.limits.ReceivedBytes;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.vertx.Channels;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Reads whole bodies with the {@link BodyHandler}, and adds the limits of time and memory that it lacks. */
public final class BodyReader {
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(15);
    /** How long to drop the rest of a refused body, so that the client can receive the refusal. */
    private static final long DROP_TIMEOUT_MILLIS = 2_000;

    private final BodyHandler handler;
    private final int maxBytes;
    private final Duration timeToArrive;

    public BodyReader(int maxBytes) {
        this(maxBytes, BODY_TIMEOUT);
    }

    BodyReader(int maxBytes, Duration timeToArrive) {
        this.handler = BodyHandler.create(false).setBodyLimit(maxBytes);
        this.maxBytes = maxBytes;
        this.timeToArrive = timeToArrive;
    }

    /**
     * Reads the body, or takes it from the handler of an application that has read it already. A
     * refusal of a body that is still arriving also closes the connection.
     */
    Future<Buffer> read(RoutingContext context) {
        HttpServerRequest request = context.request();
        Future<Buffer> body = request.isEnded() ? alreadyRead(request, bytes(context)) : receive(context);
        // After an upgrade to HTTP/2, a body that waited for 100 Continue does not arrive.
        boolean wasAnnounced =
                request.version() == HttpVersion.HTTP_2 && request.headers().contains("Expect");
        return body.compose(bytes -> wasAnnounced && bytes.length() == 0
                ? Future.failedFuture(
                        BadRequests.because("body", "empty", "the one that Expect announced; try HTTP/1.1"))
                : Future.succeededFuture(bytes));
    }

    private Future<Buffer> receive(RoutingContext context) {
        HttpServerRequest request = context.request();
        Promise<Buffer> body = Promise.promise();
        long timer = context.vertx().setTimer(timeToArrive.toMillis(), id -> body.tryFail(late()));
        Optional<ReceivedBytes> received =
                ReceivedBytes.of(Channels.of(request.connection()).channel());
        received.ifPresent(count -> count.onEviction(() -> body.tryFail(
                LockFailures.saturated("bodies on their way to this member: too many (expected: fewer at once)"))));
        route(context.vertx(), request, body);
        request.resume(); // A handler of the application may have paused it.
        return body.future().andThen(done -> {
            context.vertx().cancelTimer(timer);
            received.ifPresent(count -> count.onEviction(null));
            if (done.failed()) {
                closeAfterDropping(context);
            }
        });
    }

    /** On a route of the gateway, a failure would start at the root, and reach the error pages of an application. */
    private void route(Vertx vertx, HttpServerRequest request, Promise<Buffer> body) {
        Router own = Router.router(vertx);
        own.route()
                .handler(handler)
                .handler(read -> body.tryComplete(bytes(read)))
                .failureHandler(failed -> body.tryFail(refusal(failed.statusCode())));
        // The handler would decode JSON as a form if its type says so, which is the default of curl.
        List<String> types = request.headers().getAll(HttpHeaders.CONTENT_TYPE);
        request.headers().remove(HttpHeaders.CONTENT_TYPE);
        own.handle(request);
        types.forEach(type -> request.headers().add(HttpHeaders.CONTENT_TYPE, type));
    }

    private static Buffer bytes(RoutingContext context) {
        return Objects.requireNonNullElseGet(context.body().buffer(), Buffer::buffer);
    }

    private Future<Buffer> alreadyRead(HttpServerRequest request, Buffer bytes) {
        if (bytes.length() > maxBytes) {
            return Future.failedFuture(tooLarge());
        }
        // A multipart body is never empty, but over HTTP/2 it may lack a Content-Length.
        boolean hasBody = !Objects.requireNonNullElse(request.getHeader("Content-Length"), "0")
                        .equals("0")
                || HeaderCheck.isLast(request)
                || String.valueOf(request.getHeader("Content-Type"))
                        .toLowerCase(Locale.ROOT)
                        .startsWith("multipart/");
        if (bytes.length() == 0 && hasBody) {
            // The handler has kept no bytes, as for a form. Do not treat that as an empty body.
            return Future.failedFuture(BadRequests.because(
                    "body",
                    "read by another handler of the application",
                    "no earlier handler, or one that keeps the body"));
        }
        return Future.succeededFuture(bytes);
    }

    private static void closeAfterDropping(RoutingContext context) {
        HttpServerRequest request = context.request();
        // In HTTP/2, the connection carries other requests too.
        boolean isShared = request.version() == HttpVersion.HTTP_2;
        if (!isShared) {
            request.response().putHeader("Connection", "close");
        }
        if (!request.isEnded()) {
            request.handler(dropped -> {}).endHandler(null).exceptionHandler(null); // They retain the buffer.
        }
        context.vertx().setTimer(DROP_TIMEOUT_MILLIS, id -> {
            Future<Void> cut =
                    isShared ? request.response().reset() : request.connection().close();
            cut.onFailure(gone -> {});
        });
    }

    private OperationFailure refusal(int status) {
        return switch (status) {
            case 413 -> tooLarge();
            case 417 -> BadRequests.because("Expect", "not understood", "100-continue, or no such header");
            default -> BadRequests.because("body", "cut off", "the whole body");
        };
    }

    private OperationFailure late() {
        return BadRequests.because(
                "body", "not received within " + timeToArrive.toSeconds() + " s", "the whole body within that time");
    }

    private OperationFailure tooLarge() {
        return new OperationFailure(
                ErrorCode.TOO_LARGE,
                "body: too many bytes (expected: at most " + maxBytes + ", the setting limits.body)");
    }
}
