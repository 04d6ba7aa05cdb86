package dev.carabiner.internal.vertx;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what this class relies on in Vert.x: how it lists, and stops, a verticle that is starting. */
final class HiddenVerticleTest {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Promise<Void> starting = Promise.promise();
    private final Promise<Void> started = Promise.promise();

    private final VerticleBase verticle = new VerticleBase() {
        @Override
        public Future<?> start() {
            vertx.eventBus().consumer("echo", message -> message.reply(message.body()));
            starting.complete();
            return started.future();
        }

        @Override
        public Future<?> stop() {
            return vertx.eventBus().<String>request("echo", "stopped").onSuccess(echo -> events.add(echo.body()));
        }
    };

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void close_ofVertx_stopsItAfterTheHooksAndBeforeItsConsumers() {
        started.complete();
        var _ = await(HiddenVerticle.deploy(vertx, verticle));
        assertThat(vertx.deploymentIDs()).isEmpty();
        Contexts.onClose(
                vertx,
                done -> vertx.timer(1).onComplete(later -> {
                    events.add("hook");
                    done.succeed();
                }));

        await(vertx.close());

        assertThat(events).containsExactly("hook", "stopped");
    }

    @Test
    void close_ofVertxWhoseHooksOutlastTheStart_stopsIt() {
        Future<HiddenVerticle> deployed = HiddenVerticle.deploy(vertx, verticle);
        await(starting.future());
        Contexts.onClose(vertx, done -> {
            started.complete();
            deployed.<Void>mapEmpty().onComplete(done);
        });

        await(vertx.close());

        assertThat(events).containsExactly("stopped");
    }

    @Test
    void undeploy_stopsItOnceAndEndsItsConsumers() {
        started.complete();

        await(await(HiddenVerticle.deploy(vertx, verticle)).undeploy());

        assertThatThrownBy(() -> await(vertx.eventBus().request("echo", ""))).hasMessageContaining("No handlers");
        await(vertx.close());
        assertThat(events).containsExactly("stopped");
    }

    @Test
    void deploy_whoseStartFails_saysWhy() {
        started.fail("no port");

        assertThatThrownBy(() -> await(HiddenVerticle.deploy(vertx, verticle))).hasMessageContaining("no port");
    }
}
