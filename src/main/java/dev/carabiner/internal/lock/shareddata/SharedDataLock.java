package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.RenewalSchedule;
import dev.carabiner.internal.holder.lease.RetriedRelease;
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
    private long renewedUntilNanos;
    private boolean overdue;

    private enum State {
        HELD,
        LOST,
        RELEASED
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
        renewed(granted.grantedNanos(), TTL.toMillis());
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
                Future<Void> unused = releaseHere();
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
    }

    private void released(AsyncResult<Boolean> outcome) {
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

    @Override
    public void renewed(long sentNanos, long ttlMillis) {
        if (state == State.HELD) {
            renewals.renewed(sentNanos, ttlMillis);
            renewedUntilNanos = sentNanos + TTL.toNanos();
            overdue = false;
        }
    }

    @Override
    public void notRenewed(Throwable failure) {
        if (failure instanceof OperationFailure refused && refused.code() == ErrorCode.LOST) {
            lost(String.valueOf(refused.getMessage()));
        } else if (state == State.HELD) {
            warnIfOverdue();
        }
    }

    /**
     * Warns when the lease may have expired. Only an owner knows whether it is lost. Until an owner
     * reports a loss, renewals continue, and may still succeed.
     */
    private void warnIfOverdue() {
        if (!overdue && context.nanoTime() - renewedUntilNanos >= 0) {
            overdue = true;
            LOG.log(
                    Level.WARNING,
                    "lock {0} could not be renewed for {1} s: it may no longer be held",
                    key.lock(),
                    TTL.toSeconds());
        }
    }

    /**
     * Ends the lock and logs the loss, once. The owner reports a loss at once with a push or, if
     * the push does not arrive, in its reply to the next renewal.
     */
    void lost(String how) {
        if (state == State.HELD) {
            end(State.LOST);
            ended.accept(this);
            LOG.log(Level.ERROR, "lock {0} was lost while held: {1}", key.lock(), how);
        }
    }
}
