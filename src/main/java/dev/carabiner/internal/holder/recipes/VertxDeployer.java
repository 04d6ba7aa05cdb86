package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Leadership;
import dev.carabiner.SingletonOptions;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Verticles;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Function;

/**
 * Deploys the verticles of the application for {@link SingletonVerticle}. Creates them on a context
 * of its own, because their constructors may block.
 */
public final class VertxDeployer implements Deployer {
    private final Vertx vertx;
    private final SingletonOptions options;
    private final Function<Leadership, ? extends Deployable> verticle;
    private final Context context;

    /** @param verticle creates the verticle for a term; called once for each instance */
    public VertxDeployer(Vertx vertx, SingletonOptions options, Function<Leadership, ? extends Deployable> verticle) {
        this.vertx = vertx;
        this.options = options;
        this.verticle = verticle;
        this.context = Contexts.create(vertx);
    }

    @Override
    public Future<String> deploy(Leadership leadership) {
        return CallerPromise.call(
                vertx, context, () -> vertx.deployVerticle(() -> verticle.apply(leadership), options.deployment()));
    }

    @Override
    public Future<Void> undeploy(String id) {
        return Verticles.undeploy(vertx, id);
    }

    @Override
    public Future<Void> undeployed(String id) {
        return Verticles.undeployed(vertx, id);
    }
}
