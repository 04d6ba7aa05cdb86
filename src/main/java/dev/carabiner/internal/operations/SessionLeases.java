package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.coordinator.LossSubscriptions;
import dev.carabiner.internal.lock.rules.FencingToken;
import dev.carabiner.internal.lock.rules.Grant;
import dev.carabiner.internal.lock.rules.LeaseKey;
import dev.carabiner.internal.lock.rules.LeaseRequest;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import io.vertx.core.Future;

/**
 * Acquires, renews and ends leases for one session, and keeps track of those that it holds. The
 * session is told when one of them is lost. A lease that was acquired to end with the session ends
 * when the client closes the session, unless another caller may count on the lease by then. Used on
 * the coordination context.
 */
public final class SessionLeases {
    private final LockMember locks;
    private final LockOperations operations;
    private final LossSubscriptions.Holder held;

    // Owned by the coordination context.
    private boolean closed;

    public SessionLeases(LockMember locks, LockOperations operations, LossSubscriptions.LossListener listener) {
        this.locks = locks;
        this.operations = operations;
        this.held = locks.subscriptions().open(listener);
    }

    /**
     * Acquires a lease for this session.
     *
     * @param closes whether the lease is to end when the client closes this session
     */
    public Future<Grant> acquire(LeaseRequest request, long waitMillis, boolean closes) {
        LeaseKey key = request.key();
        long asked = held.asks(key);
        return locks.coordinator()
                .acquire(request, waitMillis)
                .onSuccess(granted -> held.granted(key, asked, granted.token(), granted.ttlMillis(), closes))
                .onFailure(failure -> refused(key, asked, failure));
    }

    public Future<Renewed> renew(RenewArgs args, Principal principal) {
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        long asked = held.asks(key);
        return operations
                .renew(args, principal, () -> !closed)
                .onSuccess(renewed -> held.renewed(
                        key,
                        asked,
                        new FencingToken(renewed.token()),
                        renewed.ttl().toMillis()))
                .onFailure(failure -> refused(key, asked, failure));
    }

    private void refused(LeaseKey key, long asked, Throwable failure) {
        if (failure instanceof OperationFailure refusal && refusal.code() == ErrorCode.FORBIDDEN) {
            held.refused(key, asked);
        }
    }

    public Future<Released> release(ReleaseArgs args, Principal principal) {
        return operations.release(args, principal).onSuccess(released -> ended(args.lease(), released.token()));
    }

    public Future<Cancelled> cancel(LeaseArgs args, Principal principal) {
        return operations
                .cancel(args, principal)
                .onSuccess(cancelled -> cancelled.token().ifPresent(token -> ended(args, token)));
    }

    private void ended(LeaseArgs args, long token) {
        held.ended(new LeaseKey(args.lock(), args.leaseId()), new FencingToken(token));
    }

    /**
     * Ends the leases that are to end with the session, after the client has closed it. Call
     * {@link #close} afterwards.
     */
    public void closedByClient() {
        closed = true;
        held.leave().forEach((key, token) -> {
            // Not repeated for ever: if no owner answers, the lease ends with its time to live.
            Future<Void> unused = operations.close(key, token);
        });
    }

    /** Forgets the leases of this session. It is told of no further loss. */
    public void close() {
        closed = true;
        held.close();
    }
}
