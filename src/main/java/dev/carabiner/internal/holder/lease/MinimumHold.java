package dev.carabiner.internal.holder.lease;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.LeaseKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Releases a lease with a minimum hold. Runs on the holder's context.
 *
 * @param terms the last grant or renewal of the lease
 */
record MinimumHold(HolderContext context, LockLink link, LeaseKey key, HolderLease.Terms terms, long untilNanos) {
    /** Sends one request, for the time that is left now. */
    Future<Void> release() {
        long leftMillis = leftMillis();
        if (leftMillis <= 0) {
            return link.release(key, terms.token());
        }
        return link.releaseAfter(key, terms.token(), leftMillis).recover(failure -> {
            if (!isTooOld(failure)) {
                return Future.failedFuture(failure);
            }
            Promise<Void> renewed = Promise.promise();
            context.run(() -> leaveToExpire().onComplete(renewed));
            return renewed.future();
        });
    }

    /** Renews the lease to cover the hold: for older members, or while work still runs under it. */
    Future<Void> leaveToExpire() {
        if (untilNanos - terms.untilNanos() <= 0) {
            return Future.succeededFuture();
        }
        // A shorter time to live than the present one may be below what the members accept.
        return link.renewFor(key, terms.token(), Math.max(leftMillis(), terms.ttlMillis()))
                .mapEmpty();
    }

    private long leftMillis() {
        return Math.floorDiv(untilNanos - context.nanoTime() + 999_999, 1_000_000);
    }

    /** Whether the member is of format 3, or some other member of its cluster is. */
    private static boolean isTooOld(Throwable failure) {
        return failure instanceof OperationFailure refused
                && (LockFailures.isFormatTooOld(refused)
                        || ErrorDetails.of(refused).isUnknown("after"));
    }
}
