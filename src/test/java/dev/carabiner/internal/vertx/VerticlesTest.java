package dev.carabiner.internal.vertx;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Holds what {@link Verticles} assumes of the internals of Vert.x. */
@ExtendWith(VertxExtension.class)
final class VerticlesTest {
    private final List<String> stopped = new CopyOnWriteArrayList<>();
    private final Vertx vertx;

    VerticlesTest(Vertx vertx) {
        this.vertx = vertx;
    }

    private Future<String> deploy(String name, Supplier<Future<?>> start, Supplier<Future<?>> stop) {
        return vertx.deployVerticle(new VerticleBase() {
            @Override
            public Future<?> start() {
                return start.get();
            }

            @Override
            public Future<?> stop() {
                return stop.get().onComplete(over -> stopped.add(name));
            }
        });
    }

    private Future<String> parent(String name, Supplier<Future<?>> child) {
        return deploy(name, child, Future::succeededFuture);
    }

    private Future<Void> undeployAll() {
        return CallerPromise.call(vertx, Contexts.create(vertx), () -> Verticles.undeployAll(vertx));
    }

    @Test
    void isStopping_isTrueFromTheUndeploymentOn() {
        Promise<Context> context = Promise.promise();
        Promise<Boolean> inStop = Promise.promise();
        String id = await(deploy(
                "one",
                () -> Future.succeededFuture(context.tryComplete(Vertx.currentContext())),
                () -> Future.succeededFuture(inStop.tryComplete(Verticles.isStopping(Vertx.currentContext())))));
        assertThat(Verticles.isStopping(context.future().result())).isFalse();

        await(vertx.undeploy(id));

        assertThat(inStop.future().result()).isTrue();
    }

    @Test
    void undeployAll_withAGrandchildThatFailsToStop_stopsItsAncestors() {
        var _ = await(parent(
                "top",
                () -> parent(
                        "middle", () -> deploy("leaf", Future::succeededFuture, () -> Future.failedFuture("no")))));

        await(undeployAll());

        assertThat(stopped).containsExactly("leaf", "middle", "top");
        assertThat(vertx.deploymentIDs()).isEmpty();
    }

    @Test
    void undeployAll_ofATreeThatOtherCodeUndeploys_waitsForItAndKeepsItsOrder() {
        Promise<Void> stopping = Promise.promise();
        String id = await(parent(
                "top",
                () -> deploy("child", Future::succeededFuture, () -> {
                    stopping.complete();
                    return vertx.timer(200);
                })));
        Future<Void> other = vertx.undeploy(id);
        await(stopping.future());

        await(undeployAll());

        assertThat(stopped).containsExactly("child", "top");
        await(other.otherwiseEmpty());
    }

    @Test
    void undeploy_afterManyPolls_completesOnAShallowStack() {
        Promise<Void> stopping = Promise.promise();
        String id = await(parent(
                "top",
                () -> deploy("child", Future::succeededFuture, () -> {
                    stopping.complete();
                    return vertx.timer(600);
                })));
        var _ = vertx.undeploy(id);
        await(stopping.future());

        int frames = await(CallerPromise.call(
                vertx,
                Contexts.create(vertx),
                () -> Verticles.undeploy(vertx, id)
                        .map(gone -> Thread.currentThread().getStackTrace().length)));

        assertThat(frames).isLessThan(150);
    }

    @Test
    void undeployAll_alsoStopsAVerticleThatStartsMeanwhile() {
        Promise<Void> started = Promise.promise();
        Future<String> late = deploy("late", started::future, Future::succeededFuture);
        var _ = await(deploy("first", Future::succeededFuture, () -> {
            started.complete();
            return late;
        }));

        await(undeployAll());

        assertThat(stopped).containsExactly("first", "late");
    }
}
