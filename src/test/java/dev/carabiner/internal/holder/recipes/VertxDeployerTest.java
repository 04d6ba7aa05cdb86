package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.SingletonOptions;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class VertxDeployerTest {
    private final Leadership leadership = leadership();

    private static Leadership leadership() {
        ManualHolder time = new ManualHolder();
        ScriptedLink link = new ScriptedLink(time);
        Future<Lease> acquired = link.locks("tester").acquire("cron", LockOptions.defaults());
        link.grant(link.take("lock.acquire"), 7);
        return new Leadership("cron", acquired.result());
    }

    @Test
    void deploy_createsTheVerticleAwayFromTheHolder_andAnswersThere(Vertx vertx) throws Exception {
        Promise<Context> creator = Promise.promise();
        VertxDeployer deployer = new VertxDeployer(vertx, SingletonOptions.defaults(), leadership -> {
            creator.complete(Vertx.currentContext());
            return new VerticleBase() {};
        });
        Promise<Context> answered = Promise.promise();
        Context holder = vertx.getOrCreateContext();

        holder.runOnContext(
                now -> deployer.deploy(leadership).onComplete(done -> answered.complete(Vertx.currentContext())));

        assertThat(await(answered.future())).isSameAs(holder);
        assertThat(await(creator.future())).isNotNull().isNotSameAs(holder);
    }

    @Test
    void deploy_ofASupplierThatThrows_fails(Vertx vertx) {
        VertxDeployer deployer = new VertxDeployer(vertx, SingletonOptions.defaults(), leadership -> {
            throw new IllegalStateException("no supply");
        });

        assertThatThrownBy(() -> await(deployer.deploy(leadership))).hasMessageContaining("no supply");
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }
}
