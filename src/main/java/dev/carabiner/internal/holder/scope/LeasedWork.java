package dev.carabiner.internal.holder.scope;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.Holding;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs work under leases, releases them when it has ended, and tells whether they lasted. */
public final class LeasedWork {
    private final HolderContext context;
    private final CallerScopes scopes;
    private final ThreadLocal<Integer> depth = ThreadLocal.withInitial(() -> 0);

    public LeasedWork(HolderContext context, CallerScopes scopes) {
        this.context = context;
        this.scopes = scopes;
    }

    /** Whether the current thread is in the middle of some work. */
    public boolean isCaller() {
        return depth.get() > 0;
    }

    /** Notes that the current thread begins some work. Run the result on this thread when it ends. */
    public Runnable enter() {
        depth.set(depth.get() + 1);
        return () -> depth.set(depth.get() - 1);
    }

    /** Call this on the context of the caller. */
    public <T> Future<T> run(Holding held, Optional<CallingVerticle> caller, Supplier<Future<T>> work) {
        Promise<T> promise = context.promise();
        begin(held, caller, work).onComplete(worked -> {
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
     * Releases, and waits for the confirmation within a bound. Runs on the holder's context.
     *
     * @return false if the service or the holder knows that a lease had ended before; never fails
     */
    public Future<Boolean> release(Holding held) {
        Future<Void> released = held.releaseHere();
        return briefly(released).map(over -> !ServiceErrors.is(ErrorCode.LOST, released.cause()));
    }

    /** Succeeds when a request has ended, or has taken as long as a caller waits for a release. */
    public Future<Void> briefly(Future<Void> request) {
        return scopes.within(CallerScopes.RELEASE_TIMEOUT, request);
    }

    public static LockException overlapped(Holding held) {
        return ServiceErrors.lost("the lease of " + held.lock() + " was lost before the work had ended;"
                + " the work may have overlapped with another holder's");
    }
}
