package dev.carabiner.internal.holder.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.internal.base.log.ShutdownLog;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A lease at its holder, until it is lost or released. Each renewal counts from when it was sent.
 * Only the holder's clock or the service decides that the lease is lost, never a failed request.
 */
public final class HolderLease implements Lease, Holding {
    private static final Logger LOG = System.getLogger(HolderLease.class.getName());

    /** How long the holder waits for the listeners of {@link #lost} on a context that is blocked. */
    private static final Duration NOTIFY_TIMEOUT = Duration.ofMillis(500);

    /** Until this time before its end, a lease uses coarse timers, which leases share. */
    private static final long NEAR_NANOS = 40_000_000;

    private final HolderContext context;
    private final LockLink link;
    private final LeaseKey key;
    private final Terms granted;
    private final Optional<RenewalSchedule.Entry> renewals;
    private final Promise<Loss> lost = Promise.promise();
    /** One future for each calling context, because listeners stay until the lease ends. */
    private final Map<HolderContext.Caller, Future<Loss>> lostThere = new ConcurrentHashMap<>();

    private final Promise<Void> released = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private final Promise<Void> settled = Promise.promise();

    /** Whether a caller has released or closed the lease, and so has had its chance to learn of a loss. */
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Written on the holder's context only. */
    private volatile Stage stage = Stage.HELD;
    /** Until when the holder may rely on the lease. Written on the holder's context only. */
    private volatile long untilNanos;

    /** How many downgrades may have had their effect. Written on the holder's context only. */
    private volatile int downgrades;

    /** The end of the minimum hold. */
    private volatile OptionalLong atLeastUntilNanos = OptionalLong.empty();

    /** The end of the maximum hold. */
    private volatile OptionalLong atMostUntilNanos = OptionalLong.empty();

    // Owned by the holder's context. The terms of the grant or of the renewal that lasts longest,
    // as plain fields to save an allocation for each renewal.
    private long latestFromNanos;
    private long latestTtlMillis;

    private boolean renewing;

    /** Whether the lease is lost here, but the service may still have it. */
    private boolean lingers;

    private Optional<Timers.Timer> expiry = Optional.empty();

    private enum Stage {
        HELD,
        LOST,
        RELEASED
    }

    /**
     * A grant.
     *
     * @param countsFromNanos the time from which the holder counts {@code ttlMillis}
     */
    record Terms(FencingToken token, long countsFromNanos, long ttlMillis) {
        long untilNanos() {
            return LeaseClock.untilNanos(countsFromNanos, ttlMillis);
        }
    }

    HolderLease(HolderContext context, LockLink link, LeaseKey key, Terms terms, Optional<RenewalSchedule> schedule) {
        this.context = context;
        this.link = link;
        this.key = key;
        this.granted = terms;
        this.renewals = schedule.map(all -> all.entry(grant(), new Renewals()));
        this.latestFromNanos = terms.countsFromNanos();
        this.latestTtlMillis = terms.ttlMillis();
        this.renewing = schedule.isPresent();
        this.untilNanos = terms.untilNanos();
    }

    public GrantId grant() {
        return new GrantId(key, granted.token());
    }

    /** Returns the time from which the holder counts the first time to live. */
    public long grantedNanos() {
        return granted.countsFromNanos();
    }

    @Override
    public String lock() {
        return key.lock().value();
    }

    @Override
    public String leaseId() {
        return key.leaseId().value();
    }

    @Override
    public long token() {
        return granted.token().value();
    }

    @Override
    public boolean isHeld() {
        return stage == Stage.HELD && leftNanos() > 0;
    }

    /** Whether the lease is known to have ended before its release. May be called from any thread. */
    public boolean wasLost() {
        Stage now = stage;
        return now == Stage.LOST
                || (now == Stage.HELD && leftNanos() <= 0)
                || ServiceErrors.is(ErrorCode.LOST, released.future().cause());
    }

    /** Notes that a caller releases or closes the lease. Returns true for the first one. */
    @CanIgnoreReturnValue
    public boolean markClosed() {
        return !closed.getAndSet(true);
    }

    private long leftNanos() {
        long now = context.nanoTime();
        long until = untilNanos;
        return Math.min(until - now, atMostUntilNanos.orElse(until) - now);
    }

    @Override
    public Duration remaining() {
        long left = leftNanos();
        return stage == Stage.HELD && left > 0 ? Duration.ofNanos(left) : Duration.ZERO;
    }

    @Override
    public Future<Void> renew() {
        Promise<Void> promise = context.promise();
        context.run(() -> ifHeld(this::sendRenewal).onComplete(promise), () -> promise.fail(afterTheEnd()));
        return promise.future();
    }

    @Override
    public Future<Void> downgrade() {
        Promise<Void> promise = context.promise();
        context.run(() -> downgradeHere().onComplete(promise), () -> promise.fail(afterTheEnd()));
        return promise.future();
    }

    /** The failure of a request once Vert.x has closed. */
    private LockException afterTheEnd() {
        return isHeld() ? ServiceErrors.closed() : ServiceErrors.lost(this + " is not held any more");
    }

    /** The outcome of a release once Vert.x has closed: that of an earlier one, if it has one. */
    public Future<Void> releaseAfterTheEnd() {
        return released.future().isComplete() ? released.future() : Future.failedFuture(afterTheEnd());
    }

    @Override
    public void holdAtLeast(Duration duration) {
        atLeastUntilNanos = duration.isZero()
                ? OptionalLong.empty()
                : OptionalLong.of(context.nanoTime() + LeaseClock.nanos(duration));
    }

    /** Whether the lease is downgraded or may be, so that its holder must not write any more. */
    public boolean isDowngraded() {
        return downgrades > 0;
    }

    @Override
    public Future<Loss> lostHere() {
        return lost.future();
    }

    @Override
    public Future<Void> release() {
        markClosed();
        Promise<Void> promise = context.batchedPromise();
        context.run(
                () -> releaseHere().onComplete(promise),
                () -> releaseAfterTheEnd().onComplete(promise));
        return promise.future();
    }

    @Override
    public void close() {
        closeAll(List.of(this), this::releaseAndLog);
    }

    /**
     * Runs the release of these leases, and then throws {@code lost} if one of them was lost that no
     * caller had released or closed before.
     */
    public static void closeAll(List<HolderLease> leases, Runnable release) {
        List<HolderLease> open = leases.stream().filter(HolderLease::markClosed).toList();
        release.run();
        for (HolderLease lease : open) {
            if (lease.wasLost()) {
                throw new LockException(ServiceErrors.lost("the lease of " + lease.lock()
                        + " was lost before it was closed; the work may have overlapped with another holder's"));
            }
        }
    }

    /** Begins the release, for a caller that does not await it. */
    public void releaseAndLog() {
        release()
                .onFailure(failure -> LOG.log(
                        Level.WARNING, "release of lock {0} was not confirmed: {1}", lock(), failure.getMessage()));
    }

    @Override
    public Future<Loss> lost() {
        return lostThere.computeIfAbsent(context.caller(), caller -> {
            Promise<Loss> promise = caller.promise();
            lost.future().onSuccess(promise::complete);
            return promise.future();
        });
    }

    @Override
    public String toString() {
        return lock() + " (lease " + leaseId() + ")";
    }

    /** Completes, on the holder's context, as soon as the lease is lost or its release begins. */
    public Future<Void> ended() {
        return ended.future();
    }

    /** Completes, on the holder's context, when the holder has nothing more to do for this lease. */
    public Future<Void> settled() {
        return settled.future();
    }

    /** Starts the expiry timer and renewals. Runs on the holder's context, like all below. */
    void begin() {
        renewals.ifPresent(entry -> entry.renewed(granted.countsFromNanos(), granted.ttlMillis()));
        scheduleExpiry();
    }

    private void scheduleExpiry() {
        long left = untilNanos - context.nanoTime();
        if (left < 1_000_000) { // Timers count in milliseconds.
            lose(Loss.EXPIRED);
        } else if (left < 2 * NEAR_NANOS) {
            expiry = Optional.of(context.after(Duration.ofNanos(left), this::expireIfOver));
        } else {
            expiry = Optional.of(context.within(Duration.ofNanos(left - NEAR_NANOS), this::expireIfOver));
        }
    }

    private void expireIfOver() {
        if (stage == Stage.HELD) {
            scheduleExpiry();
        }
    }

    /** Sets the maximum hold, after which the lease is lost. Zero means none. */
    public void holdAtMost(Duration most) {
        if (!most.isZero()) {
            atMostUntilNanos = OptionalLong.of(context.nanoTime() + LeaseClock.nanos(most));
            Timers.Timer end = context.after(
                    Duration.ofNanos(LeaseClock.nanos(most)),
                    () -> lose(Loss.EXPIRED, "it reached its maximum hold of " + most));
            ended.future().onComplete(now -> end.cancel());
        }
    }

    /** Ends the automatic renewal, so that the lease runs out. */
    public void stopRenewing() {
        renewing = false;
        renewals.ifPresent(RenewalSchedule.Entry::stop);
    }

    public Future<Void> renewHere(long ttlMillis) {
        // Later renewals use the new ttl, and the schedule would notice a shorter one too late.
        long requestedMillis = renewing ? Math.max(ttlMillis, latestTtlMillis) : ttlMillis;
        return ifHeld(() -> sendRenewal(() -> link.renewFor(key, granted.token(), requestedMillis)));
    }

    public Future<Void> downgradeHere() {
        return ifHeld(() -> {
            countDowngrades(1);
            Future<Void> request = link.downgrade(key, granted.token());
            request.onFailure(
                    failure -> context.run(() -> countDowngrades(ServiceErrors.hadNoEffect(failure) ? -1 : 0)));
            return handleResponse(request, shared -> {});
        });
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // It has one writer.
    private void countDowngrades(int more) {
        downgrades += more;
    }

    private Future<Void> ifHeld(Supplier<Future<Void>> request) {
        return stage == Stage.HELD
                ? request.get()
                : Future.failedFuture(ServiceErrors.lost(this + " is not held any more"));
    }

    private Future<Void> sendRenewal() {
        return sendRenewal(() -> link.renew(key, granted.token()));
    }

    private Future<Void> sendRenewal(Supplier<Future<Long>> request) {
        long sentNanos = context.nanoTime();
        return handleResponse(request.get(), ttl -> renewed(sentNanos, ttl));
    }

    private <T> Future<Void> handleResponse(Future<T> request, Consumer<T> success) {
        Promise<Void> promise = Promise.promise();
        request.onComplete(response -> context.run(() -> {
            if (response.succeeded()) {
                success.accept(response.result());
            } else if (ServiceErrors.code(response.cause()) == ErrorCode.LOST) {
                lose(Loss.GONE);
            }
            // A response after the end changes nothing: callers may have acted on the loss.
            if (stage != Stage.HELD) {
                promise.fail(ServiceErrors.lost(this + " is not held any more"));
            } else if (response.succeeded()) {
                promise.complete();
            } else {
                promise.fail(ServiceErrors.forCaller(response.cause()));
            }
        }));
        return promise.future();
    }

    private void renewed(long sentNanos, long ttl) {
        assert context.isCurrent() : "not on the holder's context";
        long until = LeaseClock.untilNanos(sentNanos, ttl);
        // Responses can overtake each other, but none may shorten the lease.
        if (stage == Stage.HELD && until - untilNanos > 0) {
            latestFromNanos = sentNanos;
            latestTtlMillis = ttl;
            untilNanos = until;
            renewals.ifPresent(entry -> entry.renewed(sentNanos, ttl));
        }
    }

    /** Renews early on a new connection. {@code before} counts the leases notified earlier. */
    public void reconnected(int before) {
        renewals.ifPresent(entry -> entry.reconnected(before));
    }

    /** The lease has expired, or the service reports that it has ended. */
    public void lose(Loss how) {
        lose(how, how.name());
    }

    private void lose(Loss how, String reason) {
        if (stage == Stage.HELD) {
            LOG.log(levelOfLoss(), "lock {0} was lost while held: {1}", lock(), reason);
            // A renewal without a response may have reached the service.
            lingers = how == Loss.EXPIRED;
            stop(Stage.LOST);
            lost.complete(how);
            settled.complete();
        }
    }

    /** A holder may lose thousands of partitions or shards at once. Their runs report that, at a bounded rate. */
    private Level levelOfLoss() {
        return PartitionLocks.isOfOneRun(lock()) ? Level.DEBUG : Level.WARNING;
    }

    /** Reports a loss while work may still run. The lease expires after its minimum hold. */
    public void abandon() {
        if (stage == Stage.HELD) {
            ShutdownLog.log(
                    LOG,
                    levelOfLoss(),
                    "work under lock " + lock() + " did not end in time; its lease is left to expire");
            lingers = true;
            Future<Void> prolonged =
                    minimumHold().map(MinimumHold::leaveToExpire).orElseGet(Future::succeededFuture);
            notifyGone().onComplete(listenersRan -> prolonged.onComplete(completed -> context.run(settled::complete)));
        }
    }

    /** Reports a loss, and releases the lease when its listeners have run. */
    public void revoke() {
        if (stage == Stage.HELD) {
            notifyGone().transform(listenersRan -> sendRelease().outcome()).onComplete(completed -> settled.complete());
        }
    }

    private Future<Void> notifyGone() {
        stop(Stage.LOST);
        Promise<Void> notified = Promise.promise();
        // A context runs the listeners of a future in order, so this one comes last.
        Future.join(List.copyOf(lostThere.values())).onComplete(listenersRan -> context.run(notified::complete));
        lost.complete(Loss.GONE);
        return new Deadlines(context).within(NOTIFY_TIMEOUT, "lost()", notified.future());
    }

    private void stop(Stage next) {
        assert context.isCurrent() : "not on the holder's context";
        stage = next;
        renewals.ifPresent(RenewalSchedule.Entry::stop);
        expiry.ifPresent(Timers.Timer::cancel);
        ended.complete();
    }

    @Override
    public Future<Void> releaseHere() {
        if (stage == Stage.HELD && !isHeld()) {
            lose(Loss.EXPIRED); // The expiry timer is late.
        }
        if (stage == Stage.HELD) {
            stop(Stage.RELEASED);
            RetriedRelease release = sendRelease();
            release.outcome().onComplete(response -> {
                if (response.succeeded() && (response.result() || expiredAfterUse(release))) {
                    released.complete();
                } else {
                    released.fail(
                            response.failed() ? response.cause() : ServiceErrors.lost(this + " had already ended"));
                }
                settled.complete();
            });
        } else if (stage == Stage.LOST
                && released.tryFail(ServiceErrors.lost(this + " was lost before it was released"))
                && lingers) {
            var _ = sendRelease(); // Other clients may be waiting.
        }
        return released.future();
    }

    /** Whether the lease lasted its time and its minimum hold, and only its release was late. */
    private boolean expiredAfterUse(RetriedRelease release) {
        return release.foundExpired()
                && context.nanoTime() - untilNanos >= 0
                && untilNanos - atLeastUntilNanos.orElse(untilNanos) >= 0;
    }

    private RetriedRelease sendRelease() {
        return minimumHold()
                .map(RetriedRelease::release)
                .orElseGet(() -> RetriedRelease.release(context, link, key, granted.token(), latestTtlMillis));
    }

    private Optional<MinimumHold> minimumHold() {
        OptionalLong atLeastUntil = atLeastUntilNanos;
        if (atLeastUntil.isEmpty()) {
            return Optional.empty();
        }
        Terms latest = new Terms(granted.token(), latestFromNanos, latestTtlMillis);
        return Optional.of(new MinimumHold(context, link, key, latest, atLeastUntil.getAsLong()));
    }

    private final class Renewals implements RenewalSchedule.Listener {
        @Override
        public void renewed(long sentNanos, long ttlMillis) {
            HolderLease.this.renewed(sentNanos, ttlMillis);
        }

        @Override
        public void notRenewed(Throwable failure) {
            if (ServiceErrors.code(failure) == ErrorCode.LOST) {
                lose(Loss.GONE);
            }
        }
    }
}
