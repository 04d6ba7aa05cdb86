package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests calls to another context, also when one of the two contexts has ended meanwhile. */
@ExtendWith(VertxExtension.class)
class CallerPromiseTest {
    private static final long BOUND_SECONDS = 20;

    private Vertx vertx;
    private Context home;

    @BeforeEach
    void open(Vertx fresh) {
        vertx = fresh;
        home = vertx.getOrCreateContext();
    }

    /** A worker verticle with a thread of its own. Vert.x ends that thread with the verticle. */
    private final class Worker extends VerticleBase {
        private final CompletableFuture<Context> here = new CompletableFuture<>();
        private final String id;

        Worker() throws Exception {
            DeploymentOptions options = new DeploymentOptions()
                    .setThreadingModel(ThreadingModel.WORKER)
                    .setWorkerPoolName("worker-of-its-own")
                    .setWorkerPoolSize(1);
            id = CallerPromiseTest.this.vertx.deployVerticle(this, options).await(BOUND_SECONDS, TimeUnit.SECONDS);
        }

        @Override
        public Future<?> start() {
            here.complete(context);
            return Future.succeededFuture();
        }

        void end() throws Exception {
            CallerPromiseTest.this.vertx.undeploy(id).await(BOUND_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void call_worksAtHomeAndAnswersOnTheContextOfTheCaller() throws Exception {
        Context caller = new Worker().here.get();
        CompletableFuture<Context> worked = new CompletableFuture<>();
        CompletableFuture<Context> answered = new CompletableFuture<>();
        caller.runOnContext(now -> CallerPromise.call(vertx, home, () -> {
                    worked.complete(Vertx.currentContext());
                    return Future.succeededFuture("done");
                })
                .onSuccess(done -> answered.complete(Vertx.currentContext())));
        assertThat(worked.get(BOUND_SECONDS, TimeUnit.SECONDS)).isSameAs(home);
        assertThat(answered.get(BOUND_SECONDS, TimeUnit.SECONDS)).isSameAs(caller);
    }

    @Test
    void call_fromAnotherVertx_isAnsweredThere() throws Exception {
        Vertx other = Vertx.vertx();
        try {
            Context caller = other.getOrCreateContext();
            CompletableFuture<Context> answered = new CompletableFuture<>();
            caller.runOnContext(now -> CallerPromise.call(vertx, home, () -> Future.succeededFuture("done"))
                    .onSuccess(done -> answered.complete(Vertx.currentContext())));
            assertThat(answered.get(BOUND_SECONDS, TimeUnit.SECONDS)).isSameAs(caller);
        } finally {
            other.close().await(BOUND_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void call_whoseCallerHasEnded_isAnsweredAllTheSame() throws Exception {
        Worker worker = new Worker();
        Promise<String> work = Promise.promise();
        CompletableFuture<Future<String>> called = new CompletableFuture<>();
        worker.here.get().runOnContext(now -> called.complete(CallerPromise.call(vertx, home, work::future)));
        Future<String> answer = called.get(BOUND_SECONDS, TimeUnit.SECONDS);
        worker.end();
        home.runOnContext(now -> work.complete("done"));
        assertThat(answer.await(BOUND_SECONDS, TimeUnit.SECONDS)).isEqualTo("done");
    }

    @Test
    void call_toAContextThatHasEnded_failsUnavailable() throws Exception {
        Worker worker = new Worker();
        worker.end();
        Future<String> answer = CallerPromise.call(vertx, worker.here.get(), () -> Future.succeededFuture("never"));
        assertThatThrownBy(() -> answer.await(BOUND_SECONDS, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE));
    }

    @Test
    void call_thatThrows_failsWithTheException() {
        IllegalStateException thrown = new IllegalStateException("a bug");
        Future<String> answer = CallerPromise.call(vertx, home, () -> {
            throw thrown;
        });
        assertThatThrownBy(() -> answer.await(BOUND_SECONDS, TimeUnit.SECONDS)).isSameAs(thrown);
    }
}
