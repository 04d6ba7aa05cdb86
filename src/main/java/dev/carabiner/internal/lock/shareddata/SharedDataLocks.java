package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.Lease;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderFlow;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.RetriedRelease;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code vertx.sharedData().getLock} for a member that has joined. The locks are exclusive,
 * are granted in the order of the requests, and occupy no thread. The caller sets no time to live:
 * the member renews the lease while it runs, and the lease expires 10 s after the member has died.
 * A member that is cut off for that long also loses the lease. It logs the loss, and a late release
 * frees no other holder's lock.
 */
public final class SharedDataLocks implements MemberLocks {
    private static final Duration LEASE_TTL = Duration.ofSeconds(10);

    /**
     * Longer waits are cut to this length, so that deadlines do not overflow. There is no other
     * bound: a wait takes one entry in memory, keeps its place in the queue however long it lasts,
     * and ends with its caller's process.
     */
    private static final Duration MAX_WAIT = Duration.ofDays(36_500);

    /** The bounds of these locks. {@code locks.ttl} and {@code locks.wait} do not apply. */
    public static final LockBounds BOUNDS = new LockBounds(LEASE_TTL, LEASE_TTL, LEASE_TTL, MAX_WAIT);

    /** How long a leaving member waits for its releases. An owner replies within milliseconds. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(1);

    private final HolderContext context;
    private final LockLink link;
    private final String holder;
    private final HolderFlow flow;

    // Owned by the coordination context.
    private final Map<LeaseRequest, Promise<Lock>> pendingAcquires = new LinkedHashMap<>();
    private final Map<String, SharedDataLock> held = new LinkedHashMap<>();
    private boolean closed;

    /** @param link responds on {@code context}; used for these locks only */
    public SharedDataLocks(HolderContext context, LockLink link, String memberName) {
        this.context = context;
        this.link = link;
        this.holder = memberName;
        this.flow = new HolderFlow(context, link);
        link.listen(this::lost);
    }

    @Override
    public Future<Lock> acquire(LockName lock, long waitMillis, Future<Void> gone) {
        Promise<Lock> caller = Promise.promise();
        Wait wait = new Wait(context.nanoTime(), Math.min(waitMillis, MAX_WAIT.toMillis()));
        context.run(() -> flow.start(() -> beginAcquire(lock, wait, caller, gone)));
        return caller.future();
    }

    private record Wait(long sinceNanos, long millis) {
        long deadlineNanos() {
            return sinceNanos + millis * 1_000_000;
        }

        /** Returns 0 after the deadline, so that a last try can still find the lock free. */
        long leftMillis(long nowNanos) {
            return Math.max(0, millis - (nowNanos - sinceNanos) / 1_000_000);
        }
    }

    private void beginAcquire(LockName lock, Wait wait, Promise<Lock> caller, Future<Void> gone) {
        if (closed) {
            caller.fail(left(lock));
            return;
        }
        LeaseKey key = new LeaseKey(lock, context.newLeaseId());
        LeaseRequest request = new LeaseRequest(
                key, LockMode.EXCLUSIVE, 1, 1, LEASE_TTL.toMillis(), holder, LeaseRequest.NO_METADATA, link.subject());
        pendingAcquires.put(request, caller);
        gone.onSuccess(undeployed -> context.run(() -> {
            Future<?> unused = cancel(request, "the verticle that asked for the lock is undeployed");
        }));
        Runnable send = () -> send(request, wait, caller);
        if (flow.retries().join(wait.sinceNanos(), wait.deadlineNanos(), send).isEmpty()) {
            send.run();
        }
    }

    private void send(LeaseRequest request, Wait wait, Promise<Lock> caller) {
        if (!pendingAcquires.containsKey(request)) {
            return;
        }
        link.acquire(request, wait.leftMillis(context.nanoTime())).onComplete(response -> {
            Optional<Duration> pause = response.failed() ? LockFailures.retryAfter(response.cause()) : Optional.empty();
            if (pause.isPresent()) {
                var unused = flow.retries()
                        .add(
                                pause.get(),
                                wait.sinceNanos(),
                                wait.deadlineNanos(),
                                () -> send(request, wait, caller),
                                () -> onResponse(request, caller, response));
            } else {
                onResponse(request, caller, response);
            }
        });
    }

    private void onResponse(LeaseRequest request, Promise<Lock> caller, AsyncResult<Grant> response) {
        boolean wanted = pendingAcquires.remove(request) != null;
        if (response.failed()) {
            caller.tryFail(response.cause());
        } else if (wanted) {
            caller.complete(register(response.result()));
        } else {
            Future<Void> unused = register(response.result()).releaseHere();
        }
    }

    private SharedDataLock register(Grant grant) {
        String id = grant.request().key().leaseId().value();
        SharedDataLock lock = new SharedDataLock(context, link, flow.renewals(), grant, ended -> held.remove(id));
        held.put(id, lock);
        return lock;
    }

    private Future<?> cancel(LeaseRequest request, String why) {
        Promise<Lock> caller = pendingAcquires.remove(request);
        if (caller == null) {
            return Future.succeededFuture();
        }
        caller.fail(LockFailures.unavailable(why));
        return RetriedRelease.cancel(context, link, request).outcome();
    }

    private void lost(String leaseId, long token, Lease.Loss how, String reason) {
        SharedDataLock lock = held.get(leaseId);
        if (lock != null) {
            lock.lost(
                    switch (how) {
                        case EXPIRED -> "it was not renewed in time";
                        case GONE -> "released through another member";
                        case BROKEN -> "broken" + (reason.isEmpty() ? "" : ": " + reason);
                    });
        }
    }

    private static IllegalStateException left(LockName lock) {
        return new IllegalStateException("lock: " + lock + " (expected: a Vert.x that has not left its cluster)");
    }

    /**
     * Stops serving these locks. Call it once no code works under a lock of this member. Fails the
     * waits, refuses later calls, and releases the held locks, so that others need not wait for
     * their expiry. It cancels the waits first, or a released lock could go to another caller of
     * this member.
     *
     * @return completes when all locks are free, or after a second; never fails
     */
    public Future<Void> close() {
        Promise<Void> done = Promise.promise();
        context.run(() -> {
            closed = true;
            List<Future<?>> freed = new ArrayList<>();
            List.copyOf(pendingAcquires.keySet())
                    .forEach(request -> freed.add(cancel(request, "this member is leaving")));
            List.copyOf(held.values()).forEach(lock -> freed.add(lock.releaseHere()));
            new Deadlines(context)
                    .within(RELEASE_TIMEOUT, "release", Future.join(freed))
                    .onComplete(over -> done.complete());
        });
        return done.future();
    }
}
