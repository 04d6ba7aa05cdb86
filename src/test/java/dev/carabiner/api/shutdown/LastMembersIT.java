package dev.carabiner.api.shutdown;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.MemberState;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the shutdown of members that no other member takes over from. */
final class LastMembersIT {
    @Test
    void close_ofAMemberAlone_servesUntilItsVerticlesHaveStopped() throws Exception {
        CarabinerOptions options = new ClusterSettings(1, Map.of("http.port", "none")).nextMember(Map.of());
        Carabiner member = await(Carabiner.open(new VertxOptions(), options));
        try {
            // The member joins from a verticle, and must outlast that one too.
            Promise<Carabiner> joined = Promise.promise();
            deploy(member, ThreadingModel.EVENT_LOOP, () -> member.join().onComplete(joined), Future::succeededFuture);
            Worker worker = Worker.deploy(member.vertx(), await(joined.future()).locks(), "alone");

            Future<Void> closed = member.close();

            try {
                worker.awaitServedWhileStopping();
                assertThat(member.members()).hasSize(1);
            } finally {
                worker.finish();
            }
            await(closed);
            assertThat(worker.lease().lost().isComplete()).isFalse();
        } finally {
            await(member.close());
        }
    }

    @Test
    void close_ofAllThreeAtOnce_servesUntilTheLastVerticleHasStopped() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(3, 3, Map.of("locks.spread", "true"))) {
            List<Worker> workers = cluster.all().stream()
                    .map(member -> Worker.deploy(member.vertx(), member.locks(), member.name()))
                    .toList();
            try {
                List<Future<Void>> closed =
                        cluster.all().stream().map(Carabiner::close).toList();
                workers.forEach(Worker::awaitServedWhileStopping);

                // The last to finish is one that has handed its shards over.
                Carabiner last = cluster.all().stream()
                        .filter(member -> member.members().stream()
                                .anyMatch(
                                        one -> one.name().equals(member.name()) && one.state() == MemberState.LEAVING))
                        .findFirst()
                        .orElseThrow();
                Worker slowest = workers.get(cluster.all().indexOf(last));
                workers.stream().filter(worker -> worker != slowest).forEach(Worker::finish);
                awaitUntil("the others have left", () -> last.members().size() == 1);
                long until = System.nanoTime() + Duration.ofSeconds(1).toNanos();
                while (System.nanoTime() - until < 0) { // They would give up their votes meanwhile.
                    slowest.awaitServedWhileStopping();
                }

                slowest.finish();
                closed.forEach(member -> await(member));
            } finally {
                workers.forEach(Worker::finish);
            }
        }
    }

    @Test
    void close_fromCodeThatTheShutdownWaitsFor_ends() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of())) {
            Carabiner member = cluster.member(0);
            Promise<Void> go = Promise.promise();
            Promise<Void> working = Promise.promise();
            Promise<Future<Void>> ofAHandler = Promise.promise();
            deploy(member, ThreadingModel.EVENT_LOOP, Future::succeededFuture, member::close);
            deploy(
                    member,
                    ThreadingModel.EVENT_LOOP,
                    () -> here(go).onSuccess(now -> ofAHandler.complete(member.close())),
                    Future::succeededFuture);
            deploy(
                    member,
                    ThreadingModel.WORKER,
                    () -> here(go).onSuccess(now -> member.close()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()),
                    Future::succeededFuture);
            Promise<Void> worked = Promise.promise();
            deploy(
                    member,
                    ThreadingModel.EVENT_LOOP,
                    () -> member.locks()
                            .withLock("later", Worker.OPTIONS, lease -> {
                                working.complete();
                                return here(go).compose(now -> member.close());
                            })
                            .onComplete(worked),
                    worked::future);
            await(working.future());
            // A singleton holds the shutdown up until the handler has called.
            SingletonDeployment singleton = member.deploySingleton("first", () -> new VerticleBase() {
                @Override
                public Future<?> stop() {
                    return ofAHandler.future();
                }
            });
            awaitUntil("the singleton runs", () -> singleton.leadership().isPresent());

            go.complete();
            await(member.locks().withLock("at once", Worker.OPTIONS, lease -> member.close()));

            await(worked.future());
            boolean atTheEnd = await(
                    await(ofAHandler.future()).map(closed -> member.closed().isComplete()));
            assertThat(atTheEnd)
                    .as("a verticle that is in nobody's way hears of the very end")
                    .isTrue();
        }
    }

    /** The same future, on the context of the caller. */
    private static Future<Void> here(Promise<Void> promise) {
        return Future.fromCompletionStage(promise.future().toCompletionStage(), Vertx.currentContext());
    }

    private static void deploy(
            Carabiner member, ThreadingModel threads, Supplier<Future<?>> begin, Supplier<Future<?>> stop) {
        VerticleBase verticle = new VerticleBase() {
            @Override
            public Future<?> start() {
                var _ = begin.get();
                return Future.succeededFuture();
            }

            @Override
            public Future<?> stop() {
                return stop.get();
            }
        };
        var _ = await(member.vertx().deployVerticle(verticle, new DeploymentOptions().setThreadingModel(threads)));
    }
}
