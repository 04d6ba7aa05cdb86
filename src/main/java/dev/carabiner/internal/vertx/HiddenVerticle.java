package dev.carabiner.internal.vertx;

import io.vertx.core.Closeable;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;

/**
 * Runs a verticle of Carabiner where the application cannot undeploy it: it is missing from
 * {@link Vertx#deploymentIDs}. So it outlives all verticles of the application, as the locks of
 * Vert.x do. It still stops with the others when Vert.x closes.
 *
 * <p>Vert.x lists a verticle only when its start has completed. This wrapper holds that back until
 * the verticle is to stop. Vert.x waits for its close hooks before it stops any verticle, so a hook
 * is early enough.
 */
public final class HiddenVerticle extends VerticleBase implements Verticles.OfTheService {
    private final Deployable verticle;
    private final Promise<Void> running = Promise.promise();
    private final Promise<Void> toBeListed = Promise.promise();
    private final Promise<String> listed = Promise.promise();
    private final Closeable hook = done -> list().<Void>mapEmpty().onComplete(done);

    private HiddenVerticle(Deployable verticle) {
        this.verticle = verticle;
    }

    /**
     * Starts the verticle, as a child of no other. Responds on the caller's context. May never
     * respond if Vert.x closes during the start.
     */
    public static Future<HiddenVerticle> deploy(Vertx vertx, Deployable verticle) {
        HiddenVerticle hidden = new HiddenVerticle(verticle);
        return CallerPromise.call(vertx, Contexts.create(vertx), () -> {
            vertx.deployVerticle(hidden)
                    .onComplete(hidden.listed)
                    .onComplete(id -> hidden.running.tryComplete(), hidden.running::tryFail);
            return hidden.running.future().map(hidden);
        });
    }

    @Override
    public Future<?> start() throws Exception {
        return verticle.deploy(context).compose(started -> {
            if (!Contexts.tryOnClose(vertx, hook)) {
                return Future.succeededFuture(); // Vert.x is closing already.
            }
            running.tryComplete();
            return toBeListed.future();
        });
    }

    @Override
    public Future<?> stop() throws Exception {
        Contexts.forget(vertx, hook);
        return verticle.undeploy(context);
    }

    /** Stops the verticle, as {@link Vertx#undeploy} does. May be called from any context. */
    public Future<Void> undeploy() {
        return CallerPromise.call(vertx, Contexts.create(vertx), () -> list().compose(vertx::undeploy));
    }

    private Future<String> list() {
        toBeListed.tryComplete();
        return listed.future();
    }
}
