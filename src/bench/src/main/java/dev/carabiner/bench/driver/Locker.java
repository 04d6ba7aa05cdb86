package dev.carabiner.bench.driver;

import io.vertx.core.Future;

/** How one caller acquires locks. All futures complete on the context of the callers. */
public interface Locker {
    /** Waits for a lock. */
    Future<Held> acquire(String name);

    /** Acquires a lock, and releases it. */
    default Future<?> cycle(String name) {
        return acquire(name).compose(Held::release);
    }

    /** A lock that the caller holds. */
    interface Held {
        /** Completes when the release is confirmed, or at once if the software does not tell. */
        Future<?> release();
    }
}
