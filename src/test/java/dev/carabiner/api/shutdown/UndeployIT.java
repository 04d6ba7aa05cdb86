package dev.carabiner.api.shutdown;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.SharedMembers;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that nothing stays held or queued for a caller that is gone. */
@ExtendWith(SharedMembers.class)
final class UndeployIT {
    private static final LockOptions OPTIONS = Worker.OPTIONS;

    private static Carabiner member;

    @BeforeAll
    static void start(ThreeMembers shared) {
        member = shared.member(0);
    }

    private static Future<String> deploy(ThreadingModel threads, Supplier<Future<?>> start) {
        VerticleBase verticle = new VerticleBase() {
            @Override
            public Future<?> start() {
                return start.get();
            }
        };
        return member.vertx()
                .deployVerticle(
                        verticle,
                        new DeploymentOptions().setThreadingModel(threads).setWorkerPoolName("own"));
    }

    private static void awaitLock(String lock, int holders, int waiting) {
        awaitUntil(lock + " has " + holders + " holders and " + waiting + " waiters", () -> {
            JsonObject document = await(TestClient.bus(member).insist("lock.get", JsonObject.of("lock", lock)));
            return document.getJsonArray("holders").size() == holders && document.getInteger("waiting") == waiting;
        });
    }

    @ParameterizedTest
    @CsvSource({"EVENT_LOOP, true", "EVENT_LOOP, false", "WORKER, true"})
    void verticleThatIsGone_leavesTheQueues(ThreadingModel threads, boolean starts) {
        String election = "queue " + threads + starts;
        String lock = "election/" + election;
        Lease first = await(member.locks().acquire(lock, OPTIONS));
        Promise<Void> started = Promise.promise();
        Future<String> deployed = deploy(threads, () -> {
            var _ = List.of(
                    member.election(election).campaign("me"),
                    member.locks().acquire(lock, OPTIONS),
                    member.locks()
                            .withLock(lock, OPTIONS, lease -> Promise.promise().future()),
                    member.vertx().sharedData().getLockWithTimeout(lock, 600_000));
            return started.future();
        });
        awaitLock(lock, 1, 4);

        if (starts) {
            started.complete();
            await(member.vertx().undeploy(await(deployed)));
        } else {
            started.fail("no database");
        }

        awaitLock(lock, 1, 0);
        await(first.release());
        awaitLock(lock, 0, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENT_LOOP", "WORKER"})
    void undeploy_endsALeadershipAndKeepsWhatMayHaveBeenHandedOn(ThreadingModel threads) {
        Promise<Lease.Loss> told = Promise.promise();
        Promise<Lease> plain = Promise.promise();
        Promise<Lock> shared = Promise.promise();
        String id = await(deploy(
                threads,
                () -> Future.all(
                        member.election("led " + threads)
                                .campaign("me")
                                .onSuccess(won -> won.lost().onComplete(told)),
                        member.locks().acquire("tied " + threads, OPTIONS.endingWithVerticle()),
                        member.locks().acquire("plain " + threads, OPTIONS).onComplete(plain),
                        member.vertx().sharedData().getLock("shared " + threads).onComplete(shared))));

        try (Warnings warnings = Warnings.open()) {
            await(member.vertx().undeploy(id));

            assertThat(warnings.with("stays held"))
                    .singleElement()
                    .asString()
                    .contains("plain " + threads, "UndeployIT");
        }
        assertThat(await(told.future())).isEqualTo(Lease.Loss.GONE);
        awaitLock("election/led " + threads, 0, 0);
        awaitLock("tied " + threads, 0, 0);
        awaitLock("shared " + threads, 1, 0);
        await(shared.future()).release();
        Worker.answered(await(plain.future())::release);
    }

    @Test
    void undeploy_ofAVerticleWhoseWorkDiesWithItsTimer_freesTheLock() {
        Promise<Lease> working = Promise.promise();
        String id = await(deploy(ThreadingModel.EVENT_LOOP, () -> {
            var _ = member.locks().withLock("dead work", OPTIONS.withTtl(Duration.ofSeconds(3)), lease -> {
                working.complete(lease);
                Promise<Void> later = Promise.promise();
                member.vertx().setTimer(600_000, timer -> later.complete());
                return later.future();
            });
            return working.future();
        }));

        Promise<Lease.Loss> told = Promise.promise();
        String worker = await(deploy(ThreadingModel.WORKER, () -> {
            Promise<Void> begun = Promise.promise();
            var _ = member.locks().withLock("dead worker", OPTIONS.withTtl(Duration.ofSeconds(20)), lease -> {
                lease.lost().onComplete(told);
                begun.complete();
                return Promise.promise().future();
            });
            return begun.future();
        }));

        await(member.vertx().undeploy(id));
        await(member.vertx().undeploy(worker));

        assertThat(await(told.future()))
                .as("heard on threads that end with the verticle")
                .isEqualTo(Lease.Loss.GONE);
        Lease dead = await(working.future());
        boolean overlap =
                await(member.locks().withLock("dead work", OPTIONS, lease -> Future.succeededFuture(dead.isHeld())));
        assertThat(overlap).isFalse();
        assertThat(await(dead.lost())).isNotNull();
    }

    @Test
    void singleton_thatUndeploysItself_letsAnotherMemberLead(ThreeMembers cluster) {
        Promise<String> id = Promise.promise();
        SingletonDeployment singleton = member.deploySingleton("quitter", () -> new VerticleBase() {
            @Override
            public Future<?> start() {
                id.tryComplete(deploymentID());
                return Future.succeededFuture();
            }
        });
        try {
            awaitUntil("it runs", () -> singleton.leadership().isPresent());
            Future<Leadership> next = cluster.member(1).election("quitter").campaign("next");
            awaitLock("election/quitter", 1, 1);

            await(member.vertx().undeploy(await(id.future())));

            Leadership leadership = await(next);
            assertThat(singleton.leadership()).isEmpty();
            awaitLock("election/quitter", 1, 1); // It campaigns again.
            await(leadership.resign());
        } finally {
            await(singleton.close());
        }
    }

    @Test
    void cancel_whateverItRacesWith_leavesNothing() {
        for (int round = 0; round < 60; round++) {
            Lease first = await(member.locks().acquire("cancelled", OPTIONS));
            LockRequest request = member.locks().request("cancelled", OPTIONS);
            if (round % 2 == 0) {
                awaitLock("cancelled", 1, 1);
            }
            Future<Void> released = first.release();
            if (round % 3 == 1) {
                await(released);
            } else if (round % 3 == 2) {
                var _ = await(request.granted());
            }

            await(request.cancel());

            await(released);
            assertThat(request.granted().map(Lease::isHeld).otherwise(false).await())
                    .isFalse();
        }
        awaitLock("cancelled", 0, 0);
    }
}
