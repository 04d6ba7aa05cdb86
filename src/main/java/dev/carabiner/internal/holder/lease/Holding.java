package dev.carabiner.internal.holder.lease;

import dev.carabiner.Lease;
import io.vertx.core.Future;
import java.time.Duration;

/** The lease, or the set of leases, under which work runs. */
public interface Holding {
    /** The name of the lock, or the names of all, for people. */
    String lock();

    boolean isHeld();

    /** Completes at the first loss, on the holder's context. May be called from any thread. */
    Future<Lease.Loss> lostHere();

    /** Replaces the minimum hold by one that counts from now. May be called from any thread. */
    void holdAtLeast(Duration duration);

    /** Releases once; all callers get the same outcome. Runs on the holder's context. */
    Future<Void> releaseHere();
}
