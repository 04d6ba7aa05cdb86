package dev.carabiner.internal.lock.shareddata;

import io.vertx.core.shareddata.Lock;

/** Shows tests the fencing token behind a lock of {@code getLock}. */
public final class LockTokens {
    private LockTokens() {}

    public static long of(Lock lock) {
        return ((SharedDataLock) lock).token();
    }
}
