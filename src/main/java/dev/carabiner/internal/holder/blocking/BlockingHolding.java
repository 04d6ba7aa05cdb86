package dev.carabiner.internal.holder.blocking;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLeaseSet;
import dev.carabiner.BlockingLocks;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.Holding;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import dev.carabiner.internal.holder.scope.LeasedWork;
import dev.carabiner.internal.vertx.Relocation;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A lease or a set of them, for threads that block. */
abstract sealed class BlockingHolding {
    private static final Logger LOG = System.getLogger(BlockingHolding.class.getName());

    final Shared shared;
    private final Holding held;

    /**
     * The collaborators that all blocking leases of one holder share.
     *
     * @param threadLeases for each thread, the leases that only this thread will release
     */
    record Shared(
            BlockedThreads threads,
            LeasedWork work,
            LossListeners listeners,
            ThreadLocal<Set<HolderLease>> threadLeases) {}

    private BlockingHolding(Shared shared, Holding held) {
        this.shared = shared;
        this.held = held;
    }

    public boolean isHeld() {
        return held.isHeld();
    }

    public void checkHeld() {
        if (!isHeld()) {
            throw new LockException(ServiceErrors.lost("the lease of " + held.lock() + " is not held any more"));
        }
    }

    public void onLost(Consumer<Lease.Loss> listener) {
        shared.listeners().add(held, listener);
    }

    public void close() {
        HolderLease.closeAll(holderLeases(), this::release);
    }

    /** Releases, and waits a limited time. Returns false if a lease is known to have been lost. */
    @CanIgnoreReturnValue
    boolean release() {
        holderLeases().forEach(HolderLease::markClosed);
        boolean heldToTheEnd = isHeld();
        CompletableFuture<Boolean> lasted = shared.threads()
                .begin(() -> {
                    held.releaseHere().onFailure(failure -> warnUnlessLost("release", failure));
                    return shared.work().release(held);
                })
                .exceptionally(closed -> true);
        return (Relocation.isOnEventLoop() || BlockedThreads.join(lasted)) && heldToTheEnd;
    }

    void warnUnlessLost(String request, Throwable failure) {
        if (!ServiceErrors.is(ErrorCode.LOST, failure)) {
            LOG.log(
                    Level.WARNING,
                    "{0} of lock {1} was not confirmed: {2}",
                    request,
                    held.lock(),
                    failure.getMessage());
        }
    }

    abstract List<HolderLease> holderLeases();

    /** Marks this thread as working under the leases, until it runs the returned task. */
    Runnable enter() {
        Runnable leave = shared.work().enter();
        Set<HolderLease> own = shared.threadLeases().get();
        own.addAll(holderLeases());
        return () -> {
            holderLeases().forEach(own::remove);
            leave.run();
        };
    }

    /** Runs work on this thread, and then releases the leases. */
    <L, T extends @Nullable Object, E extends Exception> T run(
            L self, LockOptions options, BlockingLocks.Work<L, T, E> work) throws E {
        if (!isHeld()) {
            held.holdAtLeast(Duration.ZERO); // Another caller must be able to do the work.
            release();
            throw new LockException(ServiceErrors.lost("the lease of " + held.lock() + " ended before the work began"));
        }
        T result;
        boolean lasted;
        Runnable leave = enter();
        try {
            result = work.run(self);
        } finally {
            leave.run();
            lasted = shared.work().tryReleaseInBackground(held, options) || release();
        }
        if (!lasted) {
            throw new LockException(LeasedWork.overlapped(held));
        }
        return result;
    }

    @Override
    public String toString() {
        return held.toString();
    }

    /** One lease. */
    static final class One extends BlockingHolding implements BlockingLease {
        private final HolderLease lease;

        One(Shared shared, HolderLease lease) {
            super(shared, lease);
            this.lease = lease;
        }

        @Override
        List<HolderLease> holderLeases() {
            return List.of(lease);
        }

        @Override
        public String lock() {
            return lease.lock();
        }

        @Override
        public String leaseId() {
            return lease.leaseId();
        }

        @Override
        public long token() {
            return lease.token();
        }

        @Override
        public Duration remaining() {
            return lease.remaining();
        }

        /** Downgrades, and waits no longer than for a release. A failure only delays readers. */
        void downgradeWithTimeout() {
            boolean _ = BlockedThreads.join(shared.threads()
                    .begin(() -> shared.work()
                            .withinReleaseTimeout(
                                    lease.downgradeHere().onFailure(failure -> warnUnlessLost("downgrade", failure)))
                            .map(true))
                    .exceptionally(closed -> false));
        }

        boolean isDowngraded() {
            return lease.isDowngraded();
        }

        @Override
        public void renew(Duration ttl) throws InterruptedException {
            BlockedThreads.requireMayBlock("Lease.renew");
            checkHeld();
            long ttlMillis = TimeUnit.MILLISECONDS.convert(ttl);
            BlockedThreads.await(shared.threads().begin(() -> lease.renewHere(ttlMillis)));
        }

        @Override
        public void holdAtLeast(Duration duration) {
            if (duration.isNegative()) {
                throw new IllegalArgumentException("atLeast: " + duration + " (expected: zero or more)");
            }
            lease.holdAtLeast(duration);
        }

        @Override
        public void downgrade() throws InterruptedException {
            BlockedThreads.requireMayBlock("Lease.downgrade");
            checkHeld();
            BlockedThreads.await(shared.threads().begin(lease::downgradeHere));
        }
    }

    /** Leases that were acquired together. */
    static final class Several extends BlockingHolding implements BlockingLeaseSet {
        private final HolderLeaseSet set;

        Several(Shared shared, HolderLeaseSet set) {
            super(shared, set);
            this.set = set;
        }

        @Override
        List<HolderLease> holderLeases() {
            return set.holderLeases();
        }

        @Override
        public BlockingLease get(String name) {
            return new One(shared, set.get(name));
        }

        @Override
        public List<BlockingLease> leases() {
            return set.holderLeases().stream()
                    .<BlockingLease>map(lease -> new One(shared, lease))
                    .toList();
        }
    }
}
