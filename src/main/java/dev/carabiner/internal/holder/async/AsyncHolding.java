package dev.carabiner.internal.holder.async;

import dev.carabiner.AsyncLease;
import dev.carabiner.AsyncLeaseSet;
import dev.carabiner.Lease;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.Holding;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A lease or a set of them, for callers that work with stages. */
abstract sealed class AsyncHolding {
    final HolderAsyncLocks locks;
    final Duration ttl;
    private final Holding held;

    private AsyncHolding(HolderAsyncLocks locks, Holding held, Duration ttl) {
        this.locks = locks;
        this.held = held;
        this.ttl = ttl;
    }

    public boolean isHeld() {
        return held.isHeld();
    }

    public CompletionStage<Void> release() {
        return onHolderContext(held::releaseHere);
    }

    public CompletionStage<Lease.Loss> lost() {
        // A stage for each call, because a library such as Mutiny cancels those that it has used.
        return locks.delivery().of(held.lostHere().toCompletionStage());
    }

    CompletionStage<Void> onHolderContext(Supplier<Future<Void>> step) {
        return locks.delivery().of(locks.steps().begin(step));
    }

    @Override
    public String toString() {
        return held.toString();
    }

    /** One lease. */
    static final class One extends AsyncHolding implements AsyncLease {
        private final HolderLease lease;

        One(HolderAsyncLocks locks, HolderLease lease, Duration ttl) {
            super(locks, lease, ttl);
            this.lease = lease;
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

        @Override
        public CompletionStage<Void> renew() {
            return onHolderContext(() -> lease.renewHere(ttl.toMillis()));
        }

        @Override
        public CompletionStage<Void> downgrade() {
            return onHolderContext(lease::downgradeHere);
        }
    }

    /** Leases that were acquired together. */
    static final class Several extends AsyncHolding implements AsyncLeaseSet {
        private final HolderLeaseSet set;

        Several(HolderAsyncLocks locks, HolderLeaseSet set, Duration ttl) {
            super(locks, set, ttl);
            this.set = set;
        }

        @Override
        public AsyncLease get(String name) {
            return new One(locks, set.get(name), ttl);
        }

        @Override
        public List<AsyncLease> leases() {
            return set.holderLeases().stream()
                    .<AsyncLease>map(lease -> new One(locks, lease, ttl))
                    .toList();
        }
    }
}
