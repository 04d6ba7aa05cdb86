package dev.carabiner.internal.holder.lease;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.function.Supplier;

/** Ends a lease or a wait. Retries until the service responds, or the lease must have expired. */
public final class RetriedRelease {
    private final HolderContext context;
    private final Supplier<Future<Void>> request;
    private final long giveUpNanos;

    // Owned by the holder's context.
    private final Promise<Void> first = Promise.promise();
    private final Promise<Boolean> outcome = Promise.promise();
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));
    private boolean retried; // An earlier request may have been carried out.
    private boolean expired;

    /** Begins to send a release or a cancel. Runs on the holder's context. */
    public RetriedRelease(HolderContext context, long ttlMillis, Supplier<Future<Void>> request) {
        this.context = context;
        this.request = request;
        this.giveUpNanos = context.nanoTime() + Duration.ofMillis(ttlMillis).toNanos();
        send();
    }

    /** Begins to release a lease. Runs on the holder's context. */
    public static RetriedRelease release(
            HolderContext context, LockLink link, LeaseKey key, FencingToken token, long ttlMillis) {
        return new RetriedRelease(context, ttlMillis, () -> link.release(key, token));
    }

    /** Begins to release a lease with a minimum hold. */
    static RetriedRelease release(MinimumHold hold) {
        return new RetriedRelease(hold.context(), hold.terms().ttlMillis(), hold::release);
    }

    /** Begins to cancel an acquire. Afterwards nothing is held, even if it raced with the grant. */
    public static RetriedRelease cancel(HolderContext context, LockLink link, LeaseRequest request) {
        return new RetriedRelease(context, request.ttlMillis(), () -> link.cancel(request.key()));
    }

    /** Completes when the first attempt has ended, for callers that cannot wait long. */
    Future<Void> firstAttempt() {
        return first.future();
    }

    /**
     * Whether this request ended the lease, as far as is known. Fails with {@code unavailable} if
     * the service did not respond in time.
     */
    public Future<Boolean> outcome() {
        return outcome.future();
    }

    /** Whether the service has responded that the lease expired before this request arrived. */
    boolean foundExpired() {
        return expired;
    }

    private void send() {
        request.get()
                .onComplete(response -> context.run(() -> {
                    if (response.succeeded()) {
                        outcome.complete(true);
                    } else {
                        failed(response.cause());
                    }
                    first.tryComplete();
                }));
    }

    private void failed(Throwable failure) {
        ErrorCode code = ServiceErrors.code(failure);
        if (code == ErrorCode.LOST) {
            expired = ErrorDetails.isExpiry(failure);
            // A retry may get "lost" because an earlier attempt ended the lease.
            outcome.complete(retried || ServiceErrors.isRetried(failure));
        } else if (code != ErrorCode.UNAVAILABLE && code != ErrorCode.TOO_MANY) {
            outcome.fail(ServiceErrors.forCaller(failure));
        } else if (context.nanoTime() + backoff.peek().toNanos() - giveUpNanos >= 0) {
            outcome.fail(ServiceErrors.unavailable("the lease may or may not have ended: " + failure.getMessage()));
        } else {
            retried |= code == ErrorCode.UNAVAILABLE;
            context.after(backoff.next(), this::send);
        }
    }
}
