package dev.carabiner.spring;

import dev.carabiner.BlockingLease;

/** Gives a method with {@link WithLock} its lease, and so its fencing token. */
public final class CurrentLease {
    private CurrentLease() {}

    /**
     * Returns the lease of the innermost annotated method that this thread runs. Do not close it.
     * If the method has several locks, it is the lease of its own {@link WithLock}, or else that of
     * its first composed annotation.
     *
     * @throws IllegalStateException if there is none, as on a thread that the method has started
     */
    public static BlockingLease get() {
        return LockedCall.ofThisThread()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no lease on this thread (expected: a method with @WithLock that another bean has called)"))
                .lease()
                .orElseThrow(() -> LockInterceptor.unstubbed("LeasedLock.lease()"));
    }
}
