package dev.carabiner;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock of the cluster as a {@link Lock}: fair, and re-entrant for the thread that holds it. To a
 * thread, all such objects of one name from one {@link Locks} are the same lock, and those of
 * one mode are equal. If a thread ends without unlocking, the lock stays held, with a warning.
 *
 * <p>Unlike a lock in one JVM, it can be lost while it is held, so send the token of {@link #lease}
 * with each write to another system. The methods that lock throw a {@link LockException}:
 *
 * <ul>
 *   <li>{@code unavailable} if the cluster could not respond during the wait, or the locks were
 *       closed;
 *   <li>{@code lost} if the thread locks again after its lease was lost;
 *   <li>{@code conflict} if it locks again in a mode that its lease does not cover, as when a
 *       reader requests a write lock.
 * </ul>
 */
public interface LeasedLock extends Lock {
    /**
     * The lease of the current thread.
     *
     * @throws IllegalMonitorStateException if this thread has not locked the lock
     */
    BlockingLease lease();

    /** Waits without a time limit, even through an outage. An interrupt does not end the wait. */
    @Override
    void lock();

    /** Takes the lock if it is free and no other caller waits for it. Blocks for one round trip. */
    @Override
    boolean tryLock();

    /** Waits for the lock. A lock that is free is taken, however short the time is. */
    @Override
    boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

    /**
     * Decrements the hold count of this thread. At zero, releases the lease as
     * {@link BlockingLease#close} does. A thread that has locked as both writer and reader
     * downgrades its lease with its last unlock as a writer.
     *
     * @throws IllegalMonitorStateException if this thread has not locked the lock. Also if the
     *     lease was lost, because the work may have overlapped with another holder's; the hold
     *     count is still decremented then
     */
    @Override
    void unlock();

    /** Throws {@link UnsupportedOperationException}. */
    @Override
    Condition newCondition();
}
