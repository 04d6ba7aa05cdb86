package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.coordinator.LossSubscriptions;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Acquires, renews and ends leases for one session, and records which leases the session holds. The
 * session is notified when one of them is lost. A lease with {@code onClose: release} ends when the
 * client closes the session, unless another caller may rely on the lease by then. Used on the
 * coordination context.
 */
public final class SessionLeases {

    private final LockMember locks;
    private final LockOperations operations;
    private final LossSubscriptions.Holder subscriptions;

    // Owned by the coordination context.
    private boolean closed;

    public SessionLeases(LockMember locks, LockOperations operations, LossSubscriptions.LossListener listener) {
        this.locks = locks;
        this.operations = operations;
        this.subscriptions = locks.subscriptions().open(listener);
    }

    /**
     * Acquires a lease for this session, through the coordinator.
     *
     * @param releaseOnClose whether the lease ends when the client closes this session
     * @param holding the leases that the caller holds while it waits, for deadlock detection
     */
    public Future<Grant> acquire(
            LeaseRequest request, long waitMillis, boolean releaseOnClose, List<LockOptions.Held> holding) {
        return holding.isEmpty() || waitMillis == 0
                ? acquire(request, waitMillis, releaseOnClose)
                : locks.diagnosis().waits().track(request, holding, () -> acquire(request, waitMillis, releaseOnClose));
    }

    /** Acquires a lease for a caller that declares no other leases. */
    public Future<Grant> acquire(LeaseRequest request, long waitMillis, boolean releaseOnClose) {
        LeaseKey key = request.key();
        long sequence = subscriptions.onRequest(key);
        // An acquire of a live lease renews it, and so does not wait for admission.
        Future<Grant> grant = subscriptions.isLive(key)
                ? locks.coordinator().reacquireLive(request, waitMillis)
                : locks.coordinator().acquire(request, waitMillis, this);
        return grant.onSuccess(granted ->
                        subscriptions.granted(key, sequence, granted.token(), granted.ttlMillis(), releaseOnClose))
                .onFailure(failure -> onFailure(key, sequence, failure));
    }

    public Future<Renewed> renew(RenewArgs args, Principal principal) {
        return renew(args, principal, () -> !closed);
    }

    private Future<Renewed> renew(RenewArgs args, Principal principal, BooleanSupplier isAwaited) {
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        long sequence = subscriptions.onRequest(key);
        return operations
                .renew(args, principal, isAwaited)
                .onSuccess(renewed -> subscriptions.renewed(
                        key,
                        sequence,
                        new FencingToken(renewed.token()),
                        renewed.ttl().toMillis()))
                .onFailure(failure -> onFailure(key, sequence, failure));
    }

    /**
     * Renews each lease as {@link #renew} would, with one command for each shard.
     *
     * @param access returns the error if the caller may not renew leases of a lock
     */
    public Future<RenewedAll> renewAll(
            RenewAllArgs args, Principal principal, Function<LockName, Optional<OperationFailure>> access) {
        RenewedAll.Outcome[] outcomes = new RenewedAll.Outcome[args.leases().size()];
        Map<Integer, List<Renewal>> byShard = new LinkedHashMap<>();
        Arrays.fill(outcomes, failed(LockOperations.noReply()));
        List<Future<?>> calls = new ArrayList<>();
        // Stop retrying once the response has left. The holder then retries the failed renewals
        // itself, and retries by both would double the load.
        Promise<Void> done = Promise.promise();
        BooleanSupplier isAwaited = () -> !closed && !done.future().isComplete();

        for (int i = 0; i < outcomes.length; i++) {
            int index = i;
            LeaseArgs lease = args.leases().get(i);
            LeaseKey key = new LeaseKey(lease.lock(), lease.leaseId());
            Optional<OperationFailure> forbidden = access.apply(lease.lock());
            if (forbidden.isPresent()) {
                outcomes[i] = new RenewedAll.Failed(forbidden.get());
            } else if (lease.token().isPresent()) {
                byShard.computeIfAbsent(locks.shardOf(key), shard -> new ArrayList<>())
                        .add(new Renewal(i, new GrantId(key, lease.token().get()), subscriptions.onRequest(key)));
            } else {
                calls.add(renew(
                                new RenewArgs(
                                        lease.lock(), lease.leaseId(), lease.token(), Optional.empty(), args.timeout()),
                                principal,
                                isAwaited)
                        .andThen(result -> outcomes[index] = result.succeeded()
                                ? new RenewedAll.Succeeded(result.result().ttl().toMillis())
                                : failed(result.cause())));
            }
        }
        byShard.forEach((shard, renewals) -> calls.add(operations
                .renewAll(shard, renewals.stream().map(Renewal::grant).toList(), args.timeout(), principal, isAwaited)
                .andThen(replies -> {
                    for (int i = 0; i < renewals.size(); i++) {
                        outcomes[renewals.get(i).index()] = replies.succeeded()
                                ? onReply(renewals.get(i), replies.result().get(i))
                                : failed(replies.cause());
                    }
                })));
        awaitAllButSilent(calls, done);
        return done.future().map(all -> new RenewedAll(Arrays.asList(outcomes)));
    }

    /**
     * Completes {@code done} when all calls have ended, or a while after the last success. So one
     * silent owner does not hold back the other outcomes for the whole timeout, which may be long.
     */
    private void awaitAllButSilent(List<Future<?>> calls, Promise<Void> done) {
        Timers.Timer[] silence = {() -> {}};
        calls.forEach(call -> call.onSuccess(renewed -> {
            silence[0].cancel();
            silence[0] = locks.timers().after(RenewalTimeout.DEFAULT, done::tryComplete);
        }));
        Future.join(calls).onComplete(all -> {
            silence[0].cancel();
            done.tryComplete();
        });
    }

    /** One lease of a bulk renewal, with its index and its subscription's sequence number. */
    private record Renewal(int index, GrantId grant, long sequence) {}

    private RenewedAll.Outcome onReply(Renewal renewal, LockReply reply) {
        LeaseKey key = renewal.grant().key();
        if (reply instanceof LockReply.Renewed renewed) {
            subscriptions.renewed(key, renewal.sequence(), renewed.token(), renewed.ttlMillis());
            return new RenewedAll.Succeeded(renewed.ttlMillis());
        }
        OperationFailure failure = LockDocuments.error((LockReply.Refused) reply, Principal.ANYBODY);
        onFailure(key, renewal.sequence(), failure);
        return failed(failure);
    }

    private static RenewedAll.Outcome failed(Throwable cause) {
        return new RenewedAll.Failed((OperationFailure) cause);
    }

    private void onFailure(LeaseKey key, long sequence, Throwable failure) {
        if (failure instanceof OperationFailure refusal && refusal.code() == ErrorCode.FORBIDDEN) {
            subscriptions.refused(key, sequence);
        }
    }

    public Future<Released> release(ReleaseArgs args, Principal principal) {
        return operations.release(args, principal, this).onSuccess(released -> onEnded(args.lease(), released.token()));
    }

    public Future<Cancelled> cancel(LeaseArgs args, Principal principal) {
        return operations
                .cancel(args, principal)
                .onSuccess(cancelled -> cancelled.token().ifPresent(token -> onEnded(args, token)));
    }

    private void onEnded(LeaseArgs args, long token) {
        subscriptions.ended(new LeaseKey(args.lock(), args.leaseId()), new FencingToken(token));
    }

    /**
     * Ends the leases with {@code onClose: release}, because the client has closed the session.
     * Call {@link #close} afterwards.
     */
    public void closedByClient() {
        closed = true;
        subscriptions.leave().forEach((key, token) -> {
            // The retries are bounded: if no owner replies, the lease expires.
            var _ = operations.close(key, token);
        });
    }

    /** Forgets the leases of this session. The session is notified of no further loss. */
    public void close() {
        closed = true;
        subscriptions.close();
    }
}
