package dev.carabiner.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.HttpException;
import io.vertx.ext.web.impl.RoutingContextDecorator;
import io.vertx.ext.web.impl.RoutingContextInternal;
import java.util.List;

/** Runs a {@link BodyHandler} outside a route. */
public final class Bodies {
    private Bodies() {}

    /**
     * Reads the body into the context, or fails with an {@link HttpException}. On a route, a failure
     * would start at the root router, and so reach the error pages of an application.
     */
    @SuppressWarnings("unchecked") // The decorator inherits a raw method.
    public static Future<Void> read(BodyHandler handler, RoutingContext context) {
        Promise<Void> read = Promise.promise();
        // The handler would decode JSON as a form if its type says so, which is the default of curl.
        List<String> type = context.request().headers().getAll(HttpHeaders.CONTENT_TYPE);
        context.request().headers().remove(HttpHeaders.CONTENT_TYPE);
        handler.handle(new RoutingContextDecorator(context.currentRoute(), (RoutingContextInternal) context) {
            @Override
            public void next() {
                read.tryComplete();
            }

            @Override
            public void fail(int status) {
                read.tryFail(new HttpException(status));
            }

            @Override
            public void fail(int status, Throwable cause) {
                read.tryFail(new HttpException(status, cause));
            }
        });
        type.forEach(value -> context.request().headers().add(HttpHeaders.CONTENT_TYPE, value));
        return read.future();
    }
}
