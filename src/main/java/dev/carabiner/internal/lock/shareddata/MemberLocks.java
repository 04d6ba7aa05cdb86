package dev.carabiner.internal.lock.shareddata;

import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;

/** Acquires locks for {@code getLock}, at a member that has joined or through a client. */
public interface MemberLocks {
    /**
     * Acquires a lock. May be called from any context; callers on one context are served in the
     * order of their requests.
     *
     * @param gone completes if the caller is gone; its wait is then cancelled
     * @return completes on any context; fails with an {@link dev.carabiner.OperationFailure}, or
     *     with an {@link IllegalStateException} if this member has left
     */
    Future<Lock> acquire(LockName lock, long waitMillis, Future<Void> gone);

    /**
     * False if the start has ended without reaching a member. Its time then counts toward the timeouts
     * of the queued callers, so that they fail soon, with the client's reason.
     */
    default boolean hasConnected() {
        return true;
    }
}
