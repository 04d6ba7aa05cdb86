package dev.carabiner;

import io.vertx.core.Future;
import java.util.function.Function;

/**
 * A lock that many readers or one writer may hold. Requests are granted in order of arrival, so
 * readers do not overtake a waiting writer. A write lease can {@linkplain Lease#downgrade become
 * a read lease}. A read lease cannot become a write lease: release it and acquire a new one.
 */
public record ReadWriteLock(Locks locks, String name) {
    /** Acquires the lock for reading, together with other readers. */
    public Future<Lease> read(LockOptions options) {
        return locks.acquire(name, options.shared());
    }

    /** Acquires the lock for writing, alone. */
    public Future<Lease> write(LockOptions options) {
        return locks.acquire(name, options.exclusive());
    }

    /** Runs work under a read lease, as {@link Locks#withLock} does. */
    public <T> Future<T> withRead(LockOptions options, Function<Lease, Future<T>> work) {
        return locks.withLock(name, options.shared(), work);
    }

    /** Runs work under a write lease, as {@link Locks#withLock} does. */
    public <T> Future<T> withWrite(LockOptions options, Function<Lease, Future<T>> work) {
        return locks.withLock(name, options.exclusive(), work);
    }
}
