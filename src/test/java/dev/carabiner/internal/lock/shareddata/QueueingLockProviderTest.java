package dev.carabiner.internal.lock.shareddata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Lock;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests callers of {@code getLock} whose member has not joined yet, or stops; every caller gets
 * an answer.
 */
@ExtendWith(VertxExtension.class)
final class QueueingLockProviderTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final Promise<MemberLocks> start = Promise.promise();
    private final AtomicInteger starts = new AtomicInteger();
    private final Promise<Void> departed = Promise.promise();
    private final CountDownLatch departing = new CountDownLatch(1);
    private VertxInternal vertx;
    private QueueingLockProvider locks;

    @BeforeEach
    void open(Vertx unclustered) {
        vertx = (VertxInternal) unclustered;
        locks = new QueueingLockProvider(
                vertx,
                () -> {
                    starts.incrementAndGet();
                    return start.future();
                },
                () -> "on its way",
                () -> {
                    departing.countDown();
                    return departed.future();
                });
    }

    private static void assertEnded(Future<Lock> caller) {
        assertThatThrownBy(() -> caller.await(10, TimeUnit.SECONDS))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("lock: a (expected: an open Vert.x)");
    }

    @Test
    void acquire_whileEarlierCallersAreStillInLine_doesNotOvertakeThem() throws Exception {
        BlockingQueue<String> asked = new LinkedBlockingQueue<>();
        start.complete((lock, waitMillis, gone) -> {
            // "b" and "c" come while the service starts, and "d" once it serves, before "c" is passed on.
            if (lock.value().equals("a")) {
                var _ = Future.all(locks.acquire("b", LONG), locks.acquire("c", LONG));
            } else if (lock.value().equals("b")) {
                var _ = locks.acquire("d", LONG);
            }
            asked.add(lock.value());
            return Promise.<Lock>promise().future();
        });
        var _ = locks.acquire("a", LONG);

        for (String expected : List.of("a", "b", "c", "d")) {
            assertThat(asked.poll(10, TimeUnit.SECONDS)).isEqualTo(expected);
        }
    }

    @Test
    void acquire_duringTheStart_keepsItsWholeTimeout() throws Exception {
        Promise<Long> forwardedMillis = Promise.promise();
        var _ = locks.acquire("a", LONG);
        vertx.timer(200).await(10, TimeUnit.SECONDS);

        long startedNanos = System.nanoTime();
        start.complete((lock, waitMillis, gone) -> {
            forwardedMillis.complete(waitMillis + (System.nanoTime() - startedNanos) / 1_000_000);
            return Promise.<Lock>promise().future();
        });

        assertThat(forwardedMillis.future().await(10, TimeUnit.SECONDS)).isGreaterThanOrEqualTo(LONG.toMillis());
    }

    @Test
    @Tag("slow")
    void acquire_unavailableAfterTheStart_isRetriedUntilItsTimeout() throws Exception {
        AtomicBoolean available = new AtomicBoolean();
        start.complete((lock, waitMillis, gone) -> available.get()
                ? Future.succeededFuture(() -> {})
                : Future.failedFuture(LockFailures.unavailable("no quorum")));
        Future<Lock> patient = locks.acquire("a", LONG);
        Future<Lock> brief = locks.acquire("b", QueueingLockProvider.START_TIMEOUT.plusMillis(500));

        assertThatThrownBy(() -> brief.await(60, TimeUnit.SECONDS))
                .hasMessage("Timed out waiting to get lock b after 10500 ms: no quorum; on its way");
        available.set(true);

        assertThat(patient.await(10, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void leave_whileTheStartNeverEnds_answersWhoWaitsForIt() throws TimeoutException {
        Future<Lock> caller = locks.acquire("a", LONG);

        Future<Void> left = locks.leave();
        departed.complete();
        left.await(10, TimeUnit.SECONDS);

        assertThat(caller.isComplete()).isTrue();
        assertEnded(caller);
        assertThat(starts).hasValue(1);
    }

    @Test
    void leave_whileACallerAsksAgain_answersIt() throws Exception {
        CountDownLatch asked = new CountDownLatch(3);
        start.complete((lock, waitMillis, gone) -> {
            asked.countDown();
            return Future.failedFuture(LockFailures.unavailable("a new cluster"));
        });
        Future<Lock> caller = locks.acquire("a", LONG);
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();

        Future<Void> left = locks.leave();
        departed.complete();
        left.await(10, TimeUnit.SECONDS);

        assertThat(caller.isComplete()).isTrue();
        assertEnded(caller);
    }

    @Test
    void leave_whileALockIsOnItsWay_answersAndGivesBackWhatComesLater() throws Exception {
        Promise<Lock> grant = Promise.promise();
        CountDownLatch asked = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        start.complete((lock, waitMillis, gone) -> {
            asked.countDown();
            return grant.future();
        });
        Future<Lock> caller = locks.acquire("a", LONG);
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();

        Future<Void> left = locks.leave();
        departed.complete();
        left.await(10, TimeUnit.SECONDS);
        grant.complete(released::countDown);

        assertEnded(caller);
        assertThat(released.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void leave_beforeTheFirstLockIsAskedFor_startsNothing() throws Exception {
        Future<Void> left = locks.leave();
        assertThat(departing.await(10, TimeUnit.SECONDS)).isTrue();
        Future<Lock> meanwhile = locks.acquire("a", LONG);
        assertEnded(meanwhile);
        departed.complete();
        left.await(10, TimeUnit.SECONDS);
        assertEnded(locks.acquire("a", LONG));

        assertThat(starts).hasValue(0);
    }

    @Test
    void leave_ofOneThatServes_servesUntilItIsOver() throws Exception {
        start.complete((lock, waitMillis, gone) -> Future.succeededFuture(() -> {}));
        locks.acquire("a", LONG).await(10, TimeUnit.SECONDS);

        Future<Void> left = locks.leave();
        assertThat(departing.await(10, TimeUnit.SECONDS)).isTrue();
        locks.acquire("a", LONG).await(10, TimeUnit.SECONDS);
        departed.complete();
        left.await(10, TimeUnit.SECONDS);

        assertEnded(locks.acquire("a", LONG));
        locks.leave().await(10, TimeUnit.SECONDS);
    }

    @Test
    void afterVertxHasClosed_callersAreRefusedAndLeavingIsOver() throws TimeoutException {
        vertx.close().await(10, TimeUnit.SECONDS);

        assertEnded(locks.acquire("a", LONG));
        locks.leave().await(10, TimeUnit.SECONDS);
    }

    /** Asks for a lock on a context with its own threads, which end before the answer. */
    private void askAndEnd(String name) throws TimeoutException {
        VerticleBase asking = new VerticleBase() {
            @Override
            public Future<?> start() {
                locks.acquire(name, LONG).onComplete(unheard -> {});
                return Future.succeededFuture();
            }
        };
        DeploymentOptions own = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("own-" + name)
                .setWorkerPoolSize(1);
        String id = vertx.deployVerticle(asking, own).await(10, TimeUnit.SECONDS);
        vertx.undeploy(id).await(10, TimeUnit.SECONDS);
    }

    @Test
    void leave_whileCallersWaitWhoseThreadsHaveEnded_answersTheOthersAndEnds() throws Exception {
        askAndEnd("a");
        Future<Lock> living = locks.acquire("a", LONG);

        Future<Void> left = locks.leave();
        departed.complete();
        left.await(10, TimeUnit.SECONDS);

        assertEnded(living);
    }

    @Test
    void grant_toACallerWhoseThreadsHaveEnded_isGivenBack() throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        askAndEnd("a");
        start.complete((lock, waitMillis, gone) -> Future.succeededFuture(released::countDown));

        assertThat(released.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void acquire_refusedForGood_hearsTheReason() {
        start.complete((lock, waitMillis, gone) -> Future.failedFuture(new OperationFailure(ErrorCode.HELD, "by b")));

        assertThatThrownBy(() -> locks.acquire("a", Duration.ofMillis(70)).await(10, TimeUnit.SECONDS))
                .isInstanceOf(VertxException.class)
                .hasMessage("Timed out waiting to get lock a after 70 ms");
    }
}
