package dev.carabiner.client;

import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.OverdueAcquires;
import dev.carabiner.internal.holder.lease.RetriedRelease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.vertx.CallerPromise;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/**
 * One {@code lock.acquire} of {@link CarabinerClient#call}, with the holder's deadline and undoing. A
 * caller that has chosen the lease id may retry under it, or hold that lease already, so only that
 * caller can undo its acquire. Owned by the context of the link, which is also the holder's.
 */
final class DirectAcquire implements Request.Outcome, OverdueAcquires.Acquire {
    /** How long the client keeps trying. After that, a lease is left to expire. */
    private static final Duration UNDO_TIMEOUT = Duration.ofMinutes(1);

    private static final String LEASE_ID = "leaseId";

    private final ReconnectingSocket link;
    private final HolderContext context;
    private final JsonObject args;
    private final boolean hasCallersLeaseId;
    private final Request request;
    private final Promise<JsonObject> outcome = Promise.promise();

    static Future<JsonObject> call(
            ReconnectingSocket link, HolderContext context, OverdueAcquires overdue, JsonObject args) {
        DirectAcquire acquire;
        try {
            acquire = new DirectAcquire(link, context, Request.copied(args));
        } catch (OperationFailure refused) {
            return Future.failedFuture(refused);
        }
        return CallerPromise.call(link.context().owner(), link.context(), () -> {
            overdue.add(acquire, acquire.request.waitEndNanos());
            link.send(acquire.request);
            return acquire.outcome.future().onComplete(ended -> overdue.remove(acquire));
        });
    }

    private DirectAcquire(ReconnectingSocket link, HolderContext context, JsonObject args) {
        this.link = link;
        this.context = context;
        this.args = args;
        this.hasCallersLeaseId = args.getValue(LEASE_ID) != null;
        if (!hasCallersLeaseId) {
            // Without one, a retry over the next socket would create another lease.
            args.put(LEASE_ID, context.newLeaseId().value());
        }
        this.request = new Request(Op.LOCK_ACQUIRE.label(), args, context.nanoTime(), this);
    }

    @Override
    public void succeeded(JsonObject grant) {
        if (!outcome.tryComplete(grant)) {
            undo(Op.LOCK_RELEASE, JsonObject.of("token", grant.getValue("token")));
        }
    }

    @Override
    public void failed(OperationFailure failure) {
        if (outcome.tryFail(failure) && request.isSent() && !ServiceErrors.hadNoEffect(failure)) {
            undo(Op.LOCK_CANCEL, new JsonObject());
        }
    }

    @Override
    public void failNow(LockException why) {
        if (outcome.tryFail(LockFailures.unavailable(link.noResponse()))) {
            undo(Op.LOCK_CANCEL, new JsonObject()); // Even if it is not sent yet: the link still has it.
        }
    }

    private void undo(Op op, JsonObject lease) {
        if (!hasCallersLeaseId) {
            lease.put("lock", args.getValue("lock")).put(LEASE_ID, args.getValue(LEASE_ID));
            var _ = new RetriedRelease(
                    context,
                    UNDO_TIMEOUT.toMillis(),
                    () -> link.over().isPresent()
                            ? Future.succeededFuture()
                            : link.callForLocks(op.label(), lease.copy()).mapEmpty());
        }
    }
}
