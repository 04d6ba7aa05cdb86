package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.LeaseClock;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.holder.lease.RenewalSchedule;
import dev.carabiner.internal.holder.lease.RetriedRelease;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Lock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * A lease behind the {@link Lock} interface, which has no notion of leases. It is renewed until it
 * is released, until an owner reports it as lost, or until its member has left. Problems with the
 * lease go to the log, because a {@link Lock} has no way to report them.
 *
 * <p>Two races are possible here, and both are harmless. A release names its own lease, so a late
 * or duplicate release never frees another holder's lock. A renewal in flight may arrive after the
 * release, but then finds that the lease has ended, and does not revive it.
 */
final class SharedDataLock implements Lock, RenewalSchedule.Listener {
    static final Duration TTL = Duration.ofSeconds(10);

    /** A cluster that works has ended a lease by then, even if its owner has changed meanwhile. */
    private static final Duration LOSS_TIMEOUT = TTL.multipliedBy(2);

    /** All log messages about such locks share one logger. */
    private static final Logger LOG = System.getLogger(SharedDataLocks.class.getName());

    private final HolderContext context;
    private final LockLink link;
    private final Consumer<SharedDataLock> ended;
    private final LeaseKey key;
    private final FencingToken token;
    private final RenewalSchedule.Entry renewals;
    private final Promise<Void> freed = Promise.promise();

    // Owned by the holder's context.
    private State state = State.HELD;
    private long renewedNanos;
    private Doubt doubt = Doubt.NONE;
    private Optional<Timers.Timer> doubtTimer = Optional.empty();
    private Optional<String> renewalFailure = Optional.empty();

    private enum State {
        HELD,
        LOST,
        RELEASED
    }

    /** What the log has said since the last renewal. */
    private enum Doubt {
        NONE,
        WARNED,
        LOSS_LOGGED
    }

    /** @param ended called once, when the lock is lost, or its release is over */
    SharedDataLock(
            HolderContext context,
            LockLink link,
            RenewalSchedule schedule,
            HolderLease granted,
            Consumer<SharedDataLock> ended) {
        this.context = context;
        this.link = link;
        this.ended = ended;
        GrantId grant = granted.grant();
        this.key = grant.key();
        this.token = grant.token();
        this.renewals = schedule.entry(grant, this);
        this.renewedNanos = granted.grantedNanos();
        renewals.renewed(renewedNanos, TTL.toMillis());
    }

    /** See {@link RenewalSchedule.Entry#reconnected}. */
    void reconnected(int before) {
        renewals.reconnected(before);
    }

    long token() {
        return token.value();
    }

    /** Releases the lock. May be called from any thread, and more than once. */
    @Override
    public void release() {
        try {
            context.run(() -> {
                var _ = releaseHere();
            });
        } catch (RejectedExecutionException closed) {
            // Vert.x has closed, and its member released all held locks when it left.
            LOG.log(Level.DEBUG, "lock {0} was released after its Vert.x had closed", key.lock());
        }
    }

    /**
     * Releases the lock, on the holder's context. Completes when an owner has confirmed the
     * release, or when the retries have failed for {@link #TTL}.
     */
    Future<Void> releaseHere() {
        if (state == State.LOST) {
            state = State.RELEASED;
            LOG.log(Level.WARNING, "late release of lock {0} has no effect: its lease was already lost", key.lock());
            freed.complete();
        } else if (state == State.HELD) {
            end(State.RELEASED);
            RetriedRelease.release(context, link, key, token, TTL.toMillis())
                    .outcome()
                    .onComplete(this::released);
        }
        return freed.future();
    }

    private void end(State last) {
        assert context.isCurrent() : "not on the holder's context";
        state = last;
        renewals.stop();
        doubtTimer.ifPresent(Timers.Timer::cancel);
    }

    private void released(AsyncResult<Boolean> outcome) {
        if (doubt == Doubt.WARNED && !(outcome.succeeded() && outcome.result())) {
            logLikelyLoss();
        }
        if (outcome.failed()) {
            LOG.log(
                    Level.WARNING,
                    "release of lock {0} was not confirmed: {1}",
                    key.lock(),
                    outcome.cause().getMessage());
        } else if (!outcome.result()) {
            LOG.log(Level.WARNING, "late release of lock {0} has no effect: its lease had ended", key.lock());
        }
        ended.accept(this);
        freed.complete();
    }

    /** Sets the timer only now, because most locks are released before their first renewal. */
    @Override
    public void due() {
        if (doubtTimer.isEmpty()) {
            doubtAt(LeaseClock.untilNanos(renewedNanos, TTL.toMillis()), this::warn);
        }
    }

    private void doubtAt(long nanos, Runnable step) {
        doubtTimer = Optional.of(context.within(Duration.ofNanos(Math.max(0, nanos - context.nanoTime())), step));
    }

    @Override
    public void renewed(long sentNanos, long ttlMillis) {
        // Responses can overtake each other.
        if (state != State.HELD || sentNanos - renewedNanos <= 0) {
            return;
        }
        if (doubt != Doubt.NONE) {
            LOG.log(Level.INFO, "lock {0} was renewed after all, and has been held all along", key.lock());
        }
        renewedNanos = sentNanos;
        doubt = Doubt.NONE;
        doubtTimer.ifPresent(Timers.Timer::cancel);
        doubtTimer = Optional.empty();
        renewalFailure = Optional.empty();
        renewals.renewed(sentNanos, ttlMillis);
    }

    @Override
    public void notRenewed(Throwable failure) {
        if (failure instanceof OperationFailure refused && refused.code() == ErrorCode.LOST) {
            lost(String.valueOf(refused.getMessage()));
        } else {
            renewalFailure = Optional.ofNullable(failure.getMessage());
        }
    }

    /** Warns just before the lease can expire, and so before another caller can have the lock. */
    private void warn() {
        doubt = Doubt.WARNED;
        doubtAt(renewedNanos + LOSS_TIMEOUT.toNanos(), this::logLikelyLoss);
        LOG.log(
                Level.WARNING,
                "lock {0} could not be renewed for {1} s: it may no longer be held; {2}",
                key.lock(),
                TTL.toSeconds(),
                whyNotRenewed());
    }

    /**
     * Logs a loss that no owner can report. The renewals go on: a cluster that is down ends no
     * lease, and the work under this lock may still run.
     */
    private void logLikelyLoss() {
        logLoss("it has expired, unless the cluster is down; " + whyNotRenewed());
    }

    private String whyNotRenewed() {
        return link.outage().map(Outage::message).or(() -> renewalFailure).orElse("no renewal got a response");
    }

    /**
     * Ends the lock and logs the loss, once. The owner reports a loss at once with a push or, if
     * the push does not arrive, in its reply to the next renewal.
     */
    void lost(String how) {
        if (state == State.HELD) {
            end(State.LOST);
            ended.accept(this);
            logLoss(how);
        }
    }

    private void logLoss(String how) {
        if (doubt != Doubt.LOSS_LOGGED) {
            doubt = Doubt.LOSS_LOGGED;
            LOG.log(Level.ERROR, "lock {0} was lost while held: {1}", key.lock(), how);
        }
    }
}
