package dev.carabiner;

import io.vertx.core.Future;

/**
 * A request for a lock that its caller can cancel. May be used from any context; each future
 * completes on the context of the caller.
 *
 * <pre>{@code
 * LockRequest request = locks.request("orders/42", options);
 * response.closeHandler(closed -> request.cancel());
 * request.granted().onSuccess(lease -> ...);
 * }</pre>
 */
public interface LockRequest {
    /**
     * The lease, as {@link Locks#acquire(String, LockOptions)} returns it, on the context that made
     * the request. Fails with {@code timeout} if the request is cancelled before the grant.
     */
    Future<Lease> granted();

    /**
     * Cancels the wait. If the lock has been granted meanwhile, completes {@link Lease#lost} and
     * releases the lease without its minimum hold, so never call this while work runs under it.
     * Idempotent.
     *
     * @return completes when the caller holds nothing: when the cluster has confirmed the cancel,
     *     or after the time to live if it cannot be reached. Never fails.
     */
    Future<Void> cancel();
}
