package dev.carabiner.api.shutdown;

import static dev.carabiner.cluster.TestCluster.await;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;

/** A verticle that works under a lock until the test ends that, and waits for its work in stop(). */
final class Worker extends VerticleBase implements AutoCloseable {
    /** A lease that is not released outlasts every test. */
    static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofMinutes(10)).waitingFor(Duration.ofSeconds(50));

    private final Locks locks;
    private final String lock;
    private final Promise<Lease> working = Promise.promise();
    private final Promise<Void> finished = Promise.promise();
    private final Promise<Void> stopping = Promise.promise();
    private Future<Void> work = Future.succeededFuture();

    private Worker(Locks locks, String lock) {
        this.locks = locks;
        this.lock = lock;
    }

    /** Returns when the work has begun. */
    static Worker deploy(Vertx vertx, Locks locks, String lock) {
        Worker worker = new Worker(locks, lock);
        var _ = await(vertx.deployVerticle(worker));
        return worker;
    }

    /** Deploys a verticle whose stop() waits for a withLock that gets no lock. */
    static void standBy(Vertx vertx, Locks locks, String lock) {
        var _ = await(vertx.deployVerticle(new VerticleBase() {
            private Future<?> work = Future.succeededFuture();

            @Override
            public Future<?> start() {
                work = locks.withLock(lock, OPTIONS.waitingForEver(), lease -> Future.succeededFuture());
                return Future.succeededFuture();
            }

            @Override
            public Future<?> stop() {
                return work.otherwiseEmpty();
            }
        }));
    }

    /** Asks again while the answer is {@code unavailable}, as it may be on a busy machine. */
    static void answered(Supplier<Future<?>> asking) {
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        Future<?> answer;
        do {
            Future<?> asked = asking.get();
            Promise<Void> over = Promise.promise();
            asked.onComplete(any -> over.complete());
            await(over.future());
            answer = asked;
        } while (answer.cause() instanceof LockException refused
                && refused.code().equals("unavailable")
                && System.nanoTime() - deadline < 0);
        if (answer.failed()) {
            throw new AssertionError(answer.cause());
        }
    }

    @Override
    public Future<?> start() {
        work = locks.withLock(lock, OPTIONS, lease -> {
                    working.complete(lease);
                    return finished.future();
                })
                .onFailure(working::tryFail);
        return working.future();
    }

    @Override
    public Future<?> stop() {
        stopping.complete();
        return work;
    }

    Lease lease() {
        return working.future().result();
    }

    /** Waits for the lock at another member. Returns whether the work still ran at the grant. */
    Future<Boolean> successor(Carabiner member) {
        return member.locks()
                .withLock(
                        lock,
                        OPTIONS,
                        lease -> Future.succeededFuture(!finished.future().isComplete()));
    }

    void awaitStopping() {
        await(stopping.future());
    }

    /** Checks that the lease is renewed, and that another lock is granted, while stop() runs. */
    void awaitServedWhileStopping() {
        awaitStopping();
        answered(lease()::renew);
        answered(() -> {
            Promise<Void> tidied = Promise.promise();
            context.runOnContext(
                    inStop -> locks.<Void>withLock(lock + "/tidying", OPTIONS, lease -> Future.succeededFuture())
                            .onComplete(tidied));
            return tidied.future();
        });
    }

    void finish() {
        finished.tryComplete();
    }

    @Override
    public void close() {
        finish();
    }
}
