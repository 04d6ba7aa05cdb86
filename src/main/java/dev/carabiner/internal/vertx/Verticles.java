package dev.carabiner.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.core.internal.deployment.DeploymentManager;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Follows and stops the verticles of an application, beyond the public interface of Vert.x. */
public final class Verticles {
    private static final Logger LOG = System.getLogger(Verticles.class.getName());

    private Verticles() {}

    /** Marks a verticle of Carabiner itself. */
    public interface OfTheService {}

    /** Returns the class and the deployment id of the verticle of this context, for people. */
    public static String name(Context context) {
        DeploymentContext deployment = ((ContextInternal) context).deployment();
        return deployment == null
                ? context.deploymentID()
                : deployment.deployment().identifier().replaceFirst("^java:", "") + " (" + deployment.id() + ")";
    }

    /** Whether the context belongs to a verticle that is being undeployed. */
    public static boolean isStopping(Context context) {
        DeploymentContext deployment = ((ContextInternal) context).deployment();
        return deployment != null && isStopping(deployment);
    }

    /**
     * Vert.x has no getter for this, but a stopping deployment refuses a new child. So this method
     * adds a child and removes it, under the lock that Vert.x uses too.
     */
    private static boolean isStopping(DeploymentContext deployment) {
        synchronized (deployment) {
            return !(deployment.addChild(deployment) && deployment.removeChild(deployment));
        }
    }

    /** Completes, on any thread, when all instances of a deployment have stopped. */
    public static Future<Void> undeployed(Vertx vertx, String id) {
        return Future.join(Stream.ofNullable(manager(vertx).deployment(id))
                        .flatMap(Verticles::contexts)
                        .map(context -> context.closeFuture().future())
                        .toList())
                .mapEmpty();
    }

    /**
     * As {@link Vertx#undeploy}, but ends only when the verticle has stopped. That of Vert.x fails at
     * once if other code has begun to undeploy the verticle, and leaves it running if one of its
     * children fails to stop. Call this on a context that belongs to no verticle.
     */
    public static Future<Void> undeploy(Vertx vertx, String id) {
        AtomicBoolean broken = new AtomicBoolean();
        Supplier<Future<Void>> ask = () -> askToStop(vertx, id, broken.get()).onFailure(failure -> broken.set(true));
        BooleanSupplier gone = () -> !vertx.deploymentIDs().contains(id);
        return ask.get()
                .eventually(() -> Polls.until(vertx, gone, () -> ask.get().otherwiseEmpty()));
    }

    /** @param broken whether a descendant has failed to stop, which leaves those above it half stopped */
    private static Future<Void> askToStop(Vertx vertx, String id, boolean broken) {
        DeploymentContext deployment = manager(vertx).deployment(id);
        if (deployment == null || !vertx.deploymentIDs().contains(id)) {
            return Future.succeededFuture();
        }
        boolean stopping = isStopping(deployment); // Read first: if so, its children stop too.
        List<DeploymentContext> stoppingChildren = manager(vertx).deployments().stream()
                .filter(other -> other.isChild() && isStopping(other))
                .toList();

        if (!stopping) {
            return vertx.undeploy(id);
        }
        if (stoppingChildren.isEmpty()) { // Not sooner: Vert.x would not wait for the children.
            return vertx.undeploy(id).otherwiseEmpty();
        }
        if (broken) {
            stoppingChildren.forEach(child -> vertx.undeploy(child.id()));
        }
        return Future.succeededFuture();
    }

    /**
     * Undeploys all verticles of the application, and logs those that fail to stop. Call this on a
     * context that belongs to no verticle.
     */
    public static Future<Void> undeployAll(Vertx vertx) {
        List<Future<Void>> stopped = ofTheApplication(vertx)
                .filter(deployment -> !deployment.isChild())
                .map(deployment -> undeploy(vertx, deployment.id())
                        .onFailure(failure -> LOG.log(
                                Level.WARNING, "verticle " + deployment.id() + " failed to stop gracefully", failure)))
                .toList();
        // Others may have started meanwhile.
        return stopped.isEmpty()
                ? Future.succeededFuture()
                : Future.join(stopped).transform(all -> undeployAll(vertx));
    }

    /**
     * Runs a step once the verticles of the application have stopped, for a close hook of Vert.x.
     * Vert.x waits for its hooks before it stops any verticle, so the step has to become part of the
     * undeployment of the last one.
     *
     * @return what the hook has to wait for
     */
    public static Future<Void> afterAllHaveStopped(Vertx vertx, Supplier<Future<Void>> step) {
        List<ContextInternal> contexts =
                ofTheApplication(vertx).flatMap(Verticles::contexts).toList();
        AtomicInteger left = new AtomicInteger(contexts.size() + 1);
        Supplier<Future<Void>> oneLess = () -> left.decrementAndGet() == 0 ? step.get() : Future.succeededFuture();
        for (ContextInternal context : contexts) {
            if (!Contexts.tryOnClose(context, done -> oneLess.get().onComplete(done))) {
                left.decrementAndGet();
            }
        }
        return oneLess.get();
    }

    private static Stream<DeploymentContext> ofTheApplication(Vertx vertx) {
        return manager(vertx).deployments().stream()
                .filter(deployment ->
                        deployment.deployment().instances().stream().noneMatch(OfTheService.class::isInstance));
    }

    private static Stream<ContextInternal> contexts(DeploymentContext deployment) {
        return deployment.deployment().contexts().stream().map(ContextInternal.class::cast);
    }

    private static DeploymentManager manager(Vertx vertx) {
        return ((VertxInternal) vertx).deploymentManager();
    }
}
