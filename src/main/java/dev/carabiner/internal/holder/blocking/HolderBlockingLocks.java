package dev.carabiner.internal.holder.blocking;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLeaseSet;
import dev.carabiner.BlockingLocks;
import dev.carabiner.BlockingPartitionHandler;
import dev.carabiner.ErrorCode;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Partitions;
import dev.carabiner.internal.holder.lease.AcquireSpan;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import dev.carabiner.internal.holder.scope.LeasedWork;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import dev.carabiner.internal.holder.scope.SetAcquisition;
import dev.carabiner.internal.vertx.Relocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The locks of one holder, for threads that block. One lock is acquired as a set of one. */
public final class HolderBlockingLocks implements BlockingLocks {
    private final HolderContext context;
    private final ScopedLocks locks;
    private final BlockingHolding.Shared shared;
    private final ThreadHolds holds;
    private final String holder;

    public HolderBlockingLocks(HolderContext context, ScopedLocks locks, LeasedWork work, String holder) {
        this.context = context;
        this.locks = locks;
        this.holder = holder;
        this.holds = new ThreadHolds(context);
        this.shared = new BlockingHolding.Shared(
                new BlockedThreads(context), work, new LossListeners(), ThreadLocal.withInitial(LinkedHashSet::new));
    }

    public ScopedLocks locks() {
        return locks;
    }

    public BlockedThreads threads() {
        return shared.threads();
    }

    /**
     * Wakes the blocked threads with a failure, and shuts down the threads of loss listeners. Spring
     * would call a method named {@code close} on a bean, while jobs still run.
     */
    public void onClosed() {
        shared.threads().close();
        shared.listeners().close();
    }

    @Override
    public BlockingHolding.One acquire(String name, LockOptions options) throws InterruptedException {
        return only(await(Collections.singletonList(name), options));
    }

    /** Like {@link #acquire}, but uninterruptible. Preserves the interrupt flag. */
    BlockingHolding.One acquireUninterruptibly(String name, LockOptions options) {
        return only(BlockedThreads.join(new Request(Collections.singletonList(name), options).granted));
    }

    private BlockingHolding.One only(HolderLeaseSet set) {
        return new BlockingHolding.One(shared, set.holderLeases().get(0));
    }

    @Override
    public Optional<BlockingLease> tryAcquire(String name, LockOptions options) throws InterruptedException {
        try {
            return Optional.of(acquire(name, options));
        } catch (LockException refused) {
            rethrowUnlessHeld(refused);
            return Optional.empty();
        }
    }

    /** Rethrows the failure, unless it only means that another caller holds the lock. */
    static void rethrowUnlessHeld(LockException refused) {
        if (!ServiceErrors.is(ErrorCode.HELD, refused) && !ServiceErrors.is(ErrorCode.TIMEOUT, refused)) {
            throw refused;
        }
    }

    @Override
    public BlockingHolding.Several acquireAll(Collection<String> names, LockOptions options)
            throws InterruptedException {
        return new BlockingHolding.Several(shared, await(new ArrayList<>(names), options));
    }

    @Override
    public <T extends @Nullable Object, E extends Exception> T withLock(
            String name, LockOptions options, Work<BlockingLease, T, E> work) throws E, InterruptedException {
        BlockingHolding.One lease = acquire(name, options);
        return lease.run(lease, options, work);
    }

    @Override
    public <T extends @Nullable Object, E extends Exception> T withLocks(
            Collection<String> names, LockOptions options, Work<BlockingLeaseSet, T, E> work)
            throws E, InterruptedException {
        BlockingHolding.Several leases = acquireAll(names, options);
        return leases.run(leases, options, work);
    }

    @Override
    public LeasedLock asLock(String name, LockOptions options) {
        return new ThreadLock(this, holds, name, options);
    }

    @Override
    public Partitions partitions(String name, int count, LockOptions options, BlockingPartitionHandler handler)
            throws InterruptedException {
        BlockedThreads.requireMayBlock("Locks.partitions");
        Partitions joined = new AwaitedPartitions(
                shared.threads(), locks.partitions(name, count, options, new ThreadedPartitions(shared, handler)));
        try {
            joined.awaitReady();
            return joined;
        } catch (InterruptedException interrupt) {
            var _ = joined.close();
            throw interrupt;
        }
    }

    @SuppressWarnings("InterruptedInCatchBlock")
    private HolderLeaseSet await(List<String> names, LockOptions options) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Request request = new Request(names, options);
        try {
            return BlockedThreads.await(request.granted);
        } catch (InterruptedException interrupt) {
            request.cancel();
            Thread.interrupted(); // The exception also covers an interrupt during the cancel.
            throw interrupt;
        }
    }

    /** The request of one thread. */
    private final class Request {
        private final CompletableFuture<HolderLeaseSet> granted;

        // Owned by the holder's context.
        private Optional<SetAcquisition> acquisition = Optional.empty();

        Request(List<String> names, LockOptions options) {
            BlockedThreads.requireMayBlock("Locks.withLock or Locks.acquire");
            if (options.endsWithVerticle() && Relocation.isApplied()) {
                throw new IllegalArgumentException("endsWithVerticle: true (expected: false, because carabiner-client"
                        + " knows no verticles; close the lease in stop(), or use withLock)");
            }
            Optional<CallingVerticle> caller = context.verticle();
            LockOptions holding = options.whileHolding(
                    SetAcquisition.holding(options, shared.threadLeases().get()));
            boolean mayDeadlock = names.size() > 1 || !holding.holding().isEmpty();
            LockOptions named = mayDeadlock && options.holder().isEmpty()
                    ? holding.heldBy(ThreadNames.after(holder, Thread.currentThread()))
                    : holding;
            AcquireSpan span = AcquireSpan.begin(context, names);
            granted = shared.threads().begin(() -> {
                SetAcquisition begun = locks.beginAll(names, named, CallerScope.Use.WORK, caller);
                acquisition = Optional.of(begun);
                span.endWith(begun.outcome(), HolderLeaseSet::holderLeases);
                return begun.outcome();
            });
        }

        /** Cancels the wait, or releases the leases if the grant came first. Blocks until then. */
        void cancel() {
            // A failure means that the locks have closed, which has already cancelled the wait.
            boolean _ = BlockedThreads.join(shared.threads()
                    .begin(() -> acquisition.orElseThrow().cancel().map(true))
                    .exceptionally(closed -> false));
        }
    }
}
