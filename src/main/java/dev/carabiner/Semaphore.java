package dev.carabiner;

import io.vertx.core.Future;
import java.util.function.Function;

/**
 * A semaphore: a number of permits that several holders share. All callers must name the same
 * limit; while permits are in use, a request with another limit fails with {@code conflict}. To
 * change the limit while permits are held, see {@link LockOptions#allowingOtherLimits}.
 *
 * @param limit how many permits there are in all, at least 1
 */
public record Semaphore(Locks locks, String name, int limit) {
    public Semaphore {
        if (limit < 1) {
            throw new IllegalArgumentException("limit: " + limit + " (expected: at least 1)");
        }
    }

    /**
     * Acquires this number of permits at once. Requests are granted in order of arrival: a request
     * for few permits does not overtake an earlier one for many.
     *
     * @param permits 1 to the limit
     * @param options how to acquire them; their mode, permits and limit are ignored
     */
    public Future<Lease> acquire(int permits, LockOptions options) {
        return locks.acquire(name, options.permits(permits, limit));
    }

    /** Runs work while holding this number of permits, as {@link Locks#withLock} does. */
    public <T> Future<T> withPermits(int permits, LockOptions options, Function<Lease, Future<T>> work) {
        return locks.withLock(name, options.permits(permits, limit), work);
    }
}
