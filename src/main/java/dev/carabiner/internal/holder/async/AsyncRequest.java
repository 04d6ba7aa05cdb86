package dev.carabiner.internal.holder.async;

import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.lease.AcquireSpan;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope.Use;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import dev.carabiner.internal.holder.scope.SetAcquisition;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One acquire, until its leases have reached the caller or are released.
 *
 * <p>Four events compete, on different threads: the executor takes the grant, the caller ends the
 * stage, the executor refuses the grant, or it leaves the grant for a whole time to live. The first
 * one claims the request, and the others do nothing to its leases.
 */
final class AsyncRequest<T> {
    private final HolderAsyncLocks locks;
    private final LockOptions options;
    private final Taker<T> taker;
    private final CompletableFuture<T> stage = new CompletableFuture<>();
    private final AtomicBoolean claimed = new AtomicBoolean();

    // Owned by the holder's context.
    private Optional<SetAcquisition> acquisition = Optional.empty();

    /** Gives the leases to the caller, on its executor. */
    interface Taker<T> {
        /** Returns false if the caller has ended the stage first, and so has not seen the leases. */
        boolean take(HolderLeaseSet leases, CompletableFuture<T> stage);
    }

    AsyncRequest(HolderAsyncLocks locks, LockOptions options, Taker<T> taker) {
        this.locks = locks;
        this.options = options;
        this.taker = taker;
    }

    /** Begins the acquire, and returns the stage of the caller. */
    CompletableFuture<T> begin(List<String> names) {
        AcquireSpan span = AcquireSpan.begin(locks.context(), names);
        CompletableFuture<HolderLeaseSet> granted = locks.steps().begin(() -> {
            // The holder cannot tell when the caller works, so it works until the release.
            SetAcquisition begun = locks.scoped().beginAll(names, options, Use.WORK, Optional.empty());
            acquisition = Optional.of(begun);
            span.endWith(begun.outcome(), HolderLeaseSet::holderLeases);
            return begun.outcome().onSuccess(this::limitTheDelay);
        });
        var _ = granted.whenComplete((leases, failure) -> {
            if (failure == null) {
                locks.delivery().run(() -> take(leases), this::refused);
            } else {
                fail(failure);
            }
        });
        // Not only a cancel: orTimeout and completeOnTimeout end the stage too.
        var _ = stage.whenComplete((result, failure) -> giveBackUnlessTaken());
        return stage;
    }

    /** An executor may hang, or drop tasks. Then it blocks the lock no longer than a dead process. */
    private void limitTheDelay(HolderLeaseSet leases) {
        Timers.Timer limit = locks.context().after(options.ttl(), () -> {
            if (claim()) {
                giveBack();
                fail(ServiceErrors.unavailable(leases.lock() + ": the executor did not take the grant within the"
                        + " time to live, " + options.ttl().toMillis() + " ms"));
            }
        });
        Future.join(leases.holderLeases().stream().map(HolderLease::ended).toList())
                .onComplete(ended -> limit.cancel());
    }

    private void take(HolderLeaseSet leases) {
        if (!claim()) {
            return;
        }
        if (!leases.isHeld()) {
            giveBack();
            LockException lost = ServiceErrors.lost("the lease of " + leases.lock() + " ended before the work began");
            stage.completeExceptionally(lost);
        } else if (!taker.take(leases, stage)) {
            giveBack();
        }
    }

    private void refused(Throwable refusal) {
        giveBackUnlessTaken();
        stage.completeExceptionally(refusal);
    }

    private void fail(Throwable failure) {
        locks.delivery().relay(CompletableFuture.failedFuture(failure), stage);
    }

    private boolean claim() {
        return claimed.compareAndSet(false, true);
    }

    private void giveBackUnlessTaken() {
        if (claim()) {
            giveBack();
        }
    }

    /** Cancels the wait, or releases the leases without their minimum hold. */
    private void giveBack() {
        locks.context()
                .run(() -> acquisition.ifPresent(begun -> {
                    var _ = begun.cancel();
                }));
    }
}
