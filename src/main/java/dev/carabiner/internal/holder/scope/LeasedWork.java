package dev.carabiner.internal.holder.scope;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.Holding;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs work under leases, releases them afterwards, and fails if a lease was lost meanwhile. */
public final class LeasedWork {
    private static final int BACKGROUND_LIMIT = 128;

    private final HolderContext context;
    private final CallerScopes scopes;
    private final ThreadLocal<Integer> depth = ThreadLocal.withInitial(() -> 0);

    private final Semaphore backgroundRoom = new Semaphore(BACKGROUND_LIMIT);

    public LeasedWork(HolderContext context, CallerScopes scopes) {
        this.context = context;
        this.scopes = scopes;
    }

    /** Whether the current thread is running work under a lease. */
    public boolean isRunningOnThisThread() {
        return depth.get() > 0;
    }

    /** Marks the current thread as running work, until it runs the returned task. */
    public Runnable enter() {
        depth.set(depth.get() + 1);
        return () -> depth.set(depth.get() - 1);
    }

    /** Runs the work, and then releases the leases. Must be called on the caller's context. */
    public <T> Future<T> run(
            Holding held, LockOptions options, Optional<CallingVerticle> caller, Supplier<Future<T>> work) {
        Promise<T> promise = context.promise();
        begin(held, caller, work).onComplete(worked -> {
            if (tryReleaseInBackground(held, options)) {
                promise.handle(worked);
                return;
            }
            boolean heldToTheEnd = held.isHeld();
            context.run(
                    () -> release(held).onSuccess(lasted -> {
                        if (worked.succeeded() && !(heldToTheEnd && lasted)) {
                            promise.fail(overlapped(held));
                        } else {
                            promise.handle(worked);
                        }
                    }),
                    () -> promise.fail(worked.failed() ? worked.cause() : overlapped(held)));
        });
        return promise.future();
    }

    private <T> Future<T> begin(Holding held, Optional<CallingVerticle> caller, Supplier<Future<T>> work) {
        Optional<CallingVerticle> gone = caller.filter(CallingVerticle::isGone);
        if (gone.isPresent() || !held.isHeld()) {
            held.holdAtLeast(Duration.ZERO); // Another caller must be able to do the work.
            return Future.failedFuture(gone.map(verticle -> CallerScopes.undeployed(verticle.name()))
                    .orElseGet(
                            () -> ServiceErrors.lost("the lease of " + held.lock() + " ended before the work began")));
        }
        Runnable leave = enter();
        try {
            Future<T> begun = work.get();
            return begun != null
                    ? begun
                    : Future.failedFuture(new NullPointerException("work: null (expected: a Future)"));
        } catch (Throwable thrown) {
            return Future.failedFuture(thrown);
        } finally {
            leave.run();
        }
    }

    /**
     * Queues the release at the holder, ahead of the caller's next request, so that both can share a
     * commit. May be called from any thread.
     *
     * @return false if the caller must {@link #release}: its options say so, a lease was lost, or too
     *     many releases are in flight
     */
    public boolean tryReleaseInBackground(Holding held, LockOptions options) {
        if (!options.releasesInBackground() || !held.isHeld() || !backgroundRoom.tryAcquire()) {
            return false;
        }
        context.run(() -> held.releaseHere().onComplete(over -> backgroundRoom.release()));
        return true;
    }

    /**
     * Releases, and waits a limited time for the confirmation. Runs on the holder's context.
     *
     * @return false if the service or the holder knows that a lease was already lost; never fails
     */
    public Future<Boolean> release(Holding held) {
        Future<Void> released = held.releaseHere();
        return withinReleaseTimeout(released).map(over -> !ServiceErrors.is(ErrorCode.LOST, released.cause()));
    }

    /** Succeeds when the request has completed, or after {@link CallerScopes#RELEASE_TIMEOUT}. */
    public Future<Void> withinReleaseTimeout(Future<Void> request) {
        return scopes.within(CallerScopes.RELEASE_TIMEOUT, request);
    }

    public static LockException overlapped(Holding held) {
        return ServiceErrors.lost("the lease of " + held.lock() + " was lost before the work had ended;"
                + " the work may have overlapped with another holder's");
    }
}
