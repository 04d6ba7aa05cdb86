package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.AcquireSpan;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.OwnContext;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.ports.LockProvider;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.internal.vertx.BatchedPromise;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.VertxTimers;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Serves {@code vertx.sharedData().getLock} for a member that may not have joined yet. The first
 * call starts the lock service. Callers wait in a queue until the service is ready, and are then
 * forwarded to it in order of arrival. If the start fails, the queued callers fail with its cause,
 * and the next call retries the start.
 *
 * <p>Later callers are forwarded directly, which saves a thread switch. But while any caller is
 * still being handed to the queue's context, later callers take the same path, so that they cannot
 * overtake it.
 */
public final class QueueingLockProvider implements LockProvider {
    /**
     * How long a caller waits for the service to start, even if its own timeout is shorter. The
     * time counts from the beginning of the start. So the callers' own timeouts apply again if the
     * service never becomes ready, for example without a quorum. If it does become ready, this time
     * does not count toward their timeouts.
     */
    static final Duration START_TIMEOUT = Duration.ofSeconds(10);
    /** The delay before a retry, if the service is unavailable. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(25);

    /** With less time left than this, a retry would end long after the timeout. */
    private static final long LAST_RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final Context queueContext;
    private final Timers timers;
    private final HolderContext callers;
    private final Supplier<? extends Future<? extends MemberLocks>> start;
    private final Supplier<String> progress;
    private final Supplier<Future<Void>> depart;
    /** Callers without a response. Code that removes a caller from this set must respond to it. */
    private final Set<Caller> pending = ConcurrentHashMap.newKeySet();

    /** The number of callers handed to the queue's context that it has not processed yet. */
    private final AtomicInteger entering = new AtomicInteger();

    /** The service, from the time when the queue has been emptied until this member leaves. */
    private volatile Optional<MemberLocks> direct = Optional.empty();

    // Owned by the context of the queue.
    private final Queue<Caller> queue = new ArrayDeque<>();
    private Optional<MemberLocks> locks = Optional.empty();
    private boolean starting;
    private long begunNanos;
    private boolean leaving;
    private boolean hasLeft;

    /**
     * @param start makes the member join, or waits until it has joined; called again after a
     *     failure
     * @param progress describes the state of the service, for the message of a timeout
     * @param depart makes the member leave, for {@link #leave}
     */
    public QueueingLockProvider(
            Vertx vertx,
            Supplier<? extends Future<? extends MemberLocks>> start,
            Supplier<String> progress,
            Supplier<Future<Void>> depart) {
        this.vertx = vertx;
        this.queueContext = Contexts.create(vertx);
        this.timers = new VertxTimers(vertx);
        this.callers = new OwnContext(vertx, queueContext, queueContext);
        this.start = start;
        this.progress = progress;
        this.depart = depart;
    }

    private static final class Caller {
        private final LockName lock;
        private final long timeoutMillis;
        private final Promise<Lock> promise;
        private final Promise<Void> gone = Promise.promise();
        private long sinceNanos = System.nanoTime();
        private Runnable removeHook = () -> {};
        private Optional<Timers.Timer> timer = Optional.empty();

        private Caller(LockName lock, long timeoutMillis, Promise<Lock> promise) {
            this.lock = lock;
            this.timeoutMillis = timeoutMillis;
            this.promise = promise;
        }

        private long leftMillis() {
            return Math.max(0, timeoutMillis - (System.nanoTime() - sinceNanos) / 1_000_000);
        }
    }

    @Override
    public Future<Lock> acquire(String name, Duration timeout) {
        LockName lock;
        try {
            lock = new LockName(name);
        } catch (IllegalArgumentException misnamed) {
            return Future.failedFuture(misnamed);
        }
        Context context = vertx.getOrCreateContext();
        Promise<Lock> promise = new BatchedPromise<>(context);
        trace(name, promise.future());
        Caller caller = new Caller(lock, timeout.toMillis(), promise);
        if (context.deploymentID() != null) {
            Closeable hook = done -> {
                fail(caller, new IllegalStateException("lock: " + lock + " (expected: a verticle that is deployed)"));
                caller.gone.complete();
                done.succeed();
            };
            caller.removeHook = () -> Contexts.forget(context, hook);
            Contexts.onClose(context, hook);
        }
        pending.add(caller); // Add first, so that a concurrent leave() finds the caller.
        Optional<MemberLocks> service = direct;
        try {
            if (service.isPresent() && entering.get() == 0) {
                forward(service.get(), caller);
            } else {
                entering.incrementAndGet();
                queueContext.runOnContext(now -> {
                    enter(caller);
                    entering.decrementAndGet();
                });
            }
        } catch (RejectedExecutionException closed) {
            pending.remove(caller);
            return Future.failedFuture(closed(lock));
        }
        return promise.future();
    }

    private void trace(String name, Future<Lock> outcome) {
        AcquireSpan span = AcquireSpan.begin(callers, List.of(name));
        if (span.span().isPresent()) {
            outcome.onComplete(
                    lock -> span.granted(
                            lock instanceof SharedDataLock ours ? LongStream.of(ours.token()) : LongStream.empty()),
                    // Only a timeout has this type: see timedOut.
                    why -> span.refused(why instanceof VertxException ? ServiceErrors.timeout(name) : why));
        }
    }

    private static IllegalStateException closed(LockName lock) {
        return new IllegalStateException("lock: " + lock + " (expected: an open Vert.x)");
    }

    private void enter(Caller caller) {
        if (hasLeft || (leaving && !starting)) {
            fail(caller, closed(caller.lock));
            return;
        }
        if (locks.isPresent()) {
            forward(locks.get(), caller);
            return;
        }
        startService();
        queue.add(caller);
        long startLeftMillis = START_TIMEOUT.toMillis() - (System.nanoTime() - begunNanos) / 1_000_000;
        Duration timeout = Duration.ofMillis(Math.max(caller.leftMillis(), startLeftMillis));
        caller.timer = Optional.of(timers.after(timeout, () -> onQueueTimeout(caller)));
    }

    private void startService() {
        if (starting) {
            return;
        }
        starting = true;
        begunNanos = System.nanoTime();
        Future<? extends MemberLocks> joining;
        try {
            joining = start.get();
        } catch (RuntimeException unusable) {
            joining = Future.failedFuture(unusable);
        }
        joining.onSuccess(joined -> queueContext.runOnContext(now -> onStarted(joined)))
                .onFailure(cause -> queueContext.runOnContext(now -> onStartFailed(cause)));
    }

    private void onStarted(MemberLocks joined) {
        locks = Optional.of(joined);
        if (joined.hasConnected()) {
            long excusedNanos = begunNanos + Math.min(System.nanoTime() - begunNanos, START_TIMEOUT.toNanos());
            queue.forEach(caller -> caller.sinceNanos += Math.max(0, excusedNanos - caller.sinceNanos));
        }
        takeAll().forEach(caller -> forward(joined, caller));
        direct = leaving ? Optional.empty() : locks;
    }

    private void onStartFailed(Throwable cause) {
        starting = false;
        takeAll()
                .forEach(caller -> fail(
                        caller,
                        new IllegalStateException(
                                "lock: " + caller.lock + " (expected: a lock service, but it did not start: "
                                        + cause.getMessage() + "; the next call retries)",
                                cause)));
    }

    private List<Caller> takeAll() {
        List<Caller> all = new ArrayList<>(queue);
        queue.clear();
        all.forEach(caller -> caller.timer.ifPresent(Timers.Timer::cancel));
        return all;
    }

    private void onQueueTimeout(Caller caller) {
        if (queue.remove(caller)) {
            fail(caller, timedOut(caller, ": the lock service of this member has not started: " + progress.get()));
        }
    }

    private void forward(MemberLocks joined, Caller caller) {
        joined.acquire(caller.lock, caller.leftMillis(), caller.gone.future())
                .onSuccess(lock -> grant(caller, lock))
                .onFailure(cause -> queueContext.runOnContext(now -> onRefused(joined, caller, cause)));
    }

    private void grant(Caller caller, Lock lock) {
        caller.removeHook.run();
        if (!pending.remove(caller) || !tryRespond(() -> caller.promise.complete(lock))) {
            lock.release();
        }
    }

    private void fail(Caller caller, Throwable cause) {
        caller.removeHook.run();
        if (pending.remove(caller)) {
            boolean _ = tryRespond(() -> caller.promise.fail(cause));
        }
    }

    /**
     * Responds to a caller, and returns false if its context has ended. The context of a verticle
     * with its own threads ends when the verticle is undeployed.
     */
    private static boolean tryRespond(Runnable respond) {
        try {
            respond.run();
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    private void onRefused(MemberLocks joined, Caller caller, Throwable cause) {
        Optional<ErrorCode> code =
                cause instanceof OperationFailure failure ? Optional.of(failure.code()) : Optional.empty();
        boolean late = code.filter(is -> is == ErrorCode.TIMEOUT || is == ErrorCode.HELD)
                .isPresent();
        boolean justStarted = System.nanoTime() - begunNanos < START_TIMEOUT.toNanos();
        if (late) {
            fail(caller, timedOut(caller, LockFailures.isInGrace(cause) ? ": " + cause.getMessage() : ""));
        } else if (LockFailures.retryAfter(cause).isPresent()) {
            fail(caller, timedOut(caller, ": this member is saturated: " + cause.getMessage()));
        } else if (!code.equals(Optional.of(ErrorCode.UNAVAILABLE)) || !pending.contains(caller)) {
            fail(caller, cause);
        } else if (justStarted || caller.leftMillis() > LAST_RETRY_MILLIS) {
            // The registers of a new cluster grant nothing for a moment, and an acquire gives up a grant
            // that it cannot renew. No lock is held, so a retry is safe.
            timers.after(RETRY_DELAY, () -> forward(joined, caller));
        } else {

            VertxException timeout = timedOut(caller, ": " + cause.getMessage() + "; " + progress.get());
            timers.after(Duration.ofMillis(caller.leftMillis() + 1), () -> fail(caller, timeout));
        }
    }

    /**
     * Creates the failure for a timeout, in the type and wording that callers of {@code getLock}
     * know from Vert.x.
     */
    private static VertxException timedOut(Caller caller, String why) {
        return new VertxException(
                "Timed out waiting to get lock " + caller.lock + " after " + caller.timeoutMillis + " ms" + why, true);
    }

    /**
     * Leaves the cluster, and then fails every caller that still has no response. A closed Vert.x
     * runs no timers and completes no futures, so a caller in the queue or between retries would
     * wait forever. A start in progress may never end, because a closing Vert.x forgets the
     * deployments that it has begun.
     */
    @Override
    public Future<Void> leave() {
        Promise<Void> left = Promise.promise();
        try {
            queueContext.runOnContext(now -> {
                leaving = true;
                direct = Optional.empty();
                depart.get()
                        .onComplete(departed -> queueContext.runOnContext(then -> {
                            hasLeft = true;
                            takeAll().forEach(caller -> fail(caller, closed(caller.lock)));
                            pending.forEach(caller -> fail(caller, closed(caller.lock)));
                            left.complete();
                        }));
            });
        } catch (RejectedExecutionException closed) {
            left.complete(); // Vert.x has already closed.
        }
        return left.future();
    }
}
