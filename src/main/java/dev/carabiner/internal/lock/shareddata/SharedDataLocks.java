package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderFlow;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serves {@code vertx.sharedData().getLock}, over the link of a member that has joined, or of a
 * client. The locks are exclusive, are granted in the order of the requests, and occupy no thread.
 * The caller sets no time to live: this process renews the lease while it runs, and the lease
 * expires 10 s after its death. A process that is cut off for that long also loses the lease. It
 * logs the loss, and a late release frees no other holder's lock.
 */
public final class SharedDataLocks implements MemberLocks {

    /**
     * Longer waits are cut to this length, so that deadlines do not overflow. There is no other
     * bound: a wait takes one entry in memory, is prolonged to keep its place in the queue,
     * and ends with its caller's process.
     */
    private static final Duration MAX_WAIT = Duration.ofDays(36_500);

    /** The bounds in a member, where {@code locks.ttl} and {@code locks.wait} do not apply. */
    public static final LockBounds BOUNDS =
            new LockBounds(SharedDataLock.TTL, SharedDataLock.TTL, SharedDataLock.TTL, MAX_WAIT);

    /** How long a leaving member waits for its releases. An owner replies within milliseconds. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(1);

    private final HolderContext context;
    private final LockLink link;
    private final LockOptions options;
    private final HolderFlow flow;

    // Owned by the holder's context.
    private final Map<String, Acquisition> pendingAcquires = new LinkedHashMap<>();
    /** Also has those that have no lease id yet, and those that are being cancelled. */
    private final Set<Acquisition> unsettled = new LinkedHashSet<>();

    /** Also has those whose release is not confirmed yet. */
    private final Map<String, SharedDataLock> held = new LinkedHashMap<>();

    private boolean closed;

    /** @param link responds on {@code context}; used for these locks only */
    public SharedDataLocks(HolderContext context, LockLink link, String holder) {
        this.context = context;
        this.link = link;
        this.options = LockOptions.defaults()
                .withTtl(SharedDataLock.TTL)
                .withoutRenewal()
                .heldBy(holder);
        this.flow = new HolderFlow(context, link);
        link.listen(new LinkListener());
    }

    @Override
    public Future<Lock> acquire(LockName lock, long waitMillis, Future<Void> gone) {
        Promise<Lock> caller = Promise.promise();
        Duration wait = Duration.ofMillis(Math.min(waitMillis, MAX_WAIT.toMillis()));
        Acquisition acquisition =
                new Acquisition(context, link, lock.value(), options.waitingFor(wait), flow, Promise.promise());
        context.run(() -> {
            if (closed) {
                caller.fail(left(lock));
                return;
            }
            begin(acquisition, lock, caller);
            gone.onSuccess(undeployed -> context.run(() -> acquisition.giveUp(
                    ServiceErrors.unavailable("the verticle that asked for the lock is undeployed"))));
        });
        return caller.future();
    }

    private void begin(Acquisition acquisition, LockName lock, Promise<Lock> caller) {
        Consumer<LockException> refuse = why -> caller.tryFail(closed ? left(lock) : ServiceErrors.asResponse(why));
        unsettled.add(acquisition);
        acquisition.settled().onComplete(over -> unsettled.remove(acquisition));
        acquisition.onCancel(refuse);
        acquisition.outcome().onFailure(why -> refuse.accept(ServiceErrors.forCaller(why)));
        acquisition.beginWithoutHolding(pendingAcquires, granted -> caller.complete(register(granted)));
    }

    private SharedDataLock register(HolderLease granted) {
        String id = granted.leaseId();
        SharedDataLock lock = new SharedDataLock(context, link, flow.renewals(), granted, ended -> held.remove(id));
        held.put(id, lock);
        return lock;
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
            for (Acquisition acquisition : List.copyOf(unsettled)) {
                acquisition.giveUp(ServiceErrors.closed());
                freed.add(acquisition.settled());
            }
            List.copyOf(held.values()).forEach(lock -> freed.add(lock.releaseHere()));
            new Deadlines(context)
                    .within(RELEASE_TIMEOUT, "release", Future.join(freed))
                    .onComplete(over -> done.complete());
        });
        return done.future();
    }

    private final class LinkListener implements LockLink.Listener {
        @Override
        public void lost(String leaseId, long token, Lease.Loss how, String reason) {
            // Runs as a separate task, because an earlier grant may still be queued on the context.
            context.run(() -> {
                SharedDataLock lock = held.get(leaseId);
                Acquisition acquisition = pendingAcquires.get(leaseId);
                if (acquisition != null) {
                    acquisition.onLost();
                } else if (lock != null && lock.token() == token) {
                    lock.lost(
                            switch (how) {
                                case EXPIRED -> "it was not renewed in time";
                                case GONE -> "released through another member";
                                case BROKEN -> "broken" + (reason.isEmpty() ? "" : ": " + reason);
                            });
                }
            });
        }

        @Override
        public void allLost() {
            context.run(() -> List.copyOf(held.values()).forEach(lock -> lock.lost("its cluster is gone")));
        }

        @Override
        public void disconnected() {
            context.run(flow.overdue()::onDisconnected);
        }

        @Override
        public void reconnected() {
            context.run(() -> {
                int notified = 0;
                for (SharedDataLock lock : held.values()) {
                    lock.reconnected(notified++);
                }
            });
        }
    }
}
