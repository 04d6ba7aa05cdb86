package dev.carabiner.internal.holder.async;

import dev.carabiner.AsyncLease;
import dev.carabiner.AsyncLeaseSet;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.blocking.BlockedThreads;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import dev.carabiner.internal.holder.scope.LeasedWork;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The locks of one holder, for the callers of one executor. One lock is acquired as a set of one.
 *
 * @param steps runs steps on the holder's context, and fails those that are pending at the close
 */
public record HolderAsyncLocks(
        HolderContext context, ScopedLocks scoped, LeasedWork work, BlockedThreads steps, StageDelivery delivery) {

    public CompletionStage<AsyncLease> acquire(String name, LockOptions options) {
        return request(Collections.singletonList(name), options, (set, stage) -> stage.complete(one(set, options)));
    }

    public CompletionStage<AsyncLeaseSet> acquireAll(Collection<String> names, LockOptions options) {
        return request(names, options, (set, stage) -> stage.complete(several(set, options)));
    }

    public <T> CompletionStage<T> withLock(
            String name, LockOptions options, Function<AsyncLease, ? extends CompletionStage<T>> function) {
        return withLocks(Collections.singletonList(name), options, set -> function.apply(set.get(name)));
    }

    public <T> CompletionStage<T> withLocks(
            Collection<String> names,
            LockOptions options,
            Function<AsyncLeaseSet, ? extends CompletionStage<T>> function) {
        return request(names, options, (set, stage) -> {
            if (stage.isDone()) {
                return false;
            }
            delivery.relay(releaseAfter(start(() -> function.apply(several(set, options))), set, options), stage);
            return true;
        });
    }

    private <T> CompletionStage<T> request(Collection<String> names, LockOptions options, AsyncRequest.Taker<T> taker) {
        if (options.endsWithVerticle()) {
            throw new IllegalArgumentException("endsWithVerticle: true (expected: false, because an AsyncClient"
                    + " knows no verticles; release the lease in stop(), or use withLock)");
        }
        return new AsyncRequest<>(this, options, taker).begin(new ArrayList<>(names));
    }

    private AsyncLease one(HolderLeaseSet set, LockOptions options) {
        return several(set, options).leases().get(0);
    }

    private AsyncLeaseSet several(HolderLeaseSet set, LockOptions options) {
        return new AsyncHolding.Several(this, set, options.ttl());
    }

    private <T> CompletionStage<T> start(Supplier<CompletionStage<T>> function) {
        Runnable leave = work.enter();
        try {
            return Objects.requireNonNull(function.get(), "work: null (expected: a CompletionStage)");
        } catch (Throwable thrown) {
            return CompletableFuture.failedFuture(thrown);
        } finally {
            leave.run();
        }
    }

    /** The outcome of the work, after the release. Nothing but the end of the work begins that. */
    private <T> CompletionStage<T> releaseAfter(CompletionStage<T> working, HolderLeaseSet set, LockOptions options) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        var _ = working.whenComplete((result, failure) -> {
            boolean heldToTheEnd = set.isHeld();
            CompletableFuture<Boolean> released = work.tryReleaseInBackground(set, options)
                    ? CompletableFuture.completedFuture(true)
                    : steps.begin(() -> work.release(set));
            var _ = released.exceptionally(closed -> true).thenAccept(lasted -> {
                if (failure == null && heldToTheEnd && lasted) {
                    outcome.complete(result);
                } else {
                    outcome.completeExceptionally(failure == null ? LeasedWork.overlapped(set) : failure);
                }
            });
        });
        return outcome;
    }
}
