package dev.carabiner;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * A {@link Lease} for code that blocks. It belongs to no thread: any thread may use or close it.
 * Losing it does not interrupt the work. Send the {@link #token} along with what the work writes, or
 * at least call {@link #checkHeld} before each step.
 */
public interface BlockingLease extends AutoCloseable {
    /** The name of the lock. */
    String lock();

    /** The id under which the service knows this lease. */
    String leaseId();

    /** The fencing token: higher than that of every grant of this lock before it. */
    long token();

    /** As {@link Lease#isHeld}. */
    boolean isHeld();

    /** As {@link Lease#remaining}. */
    Duration remaining();

    /**
     * Returns if the holder may still rely on this lease. Sends no request.
     *
     * @throws LockException {@code lost} otherwise
     */
    void checkHeld();

    /**
     * Calls the listener once if the lease is {@linkplain Lease#lost lost}, also if that has happened
     * already. It runs on a thread of the library that is no event loop, and may interrupt the work.
     * If it is added after the member or client has closed, it runs on the calling thread.
     */
    void onLost(Consumer<Lease.Loss> listener);

    /**
     * Renews the lease now, with this time to live from now on. Never brings its end nearer, and a lease
     * that is renewed automatically never gets a shorter time to live. Fails as
     * {@link Lease#renew} does.
     */
    void renew(Duration ttl) throws InterruptedException;

    /**
     * Replaces the {@linkplain LockOptions#heldAtLeast minimum hold} by one that counts from now. Sends
     * no request, so more than {@code locks.ttl.max} is refused only at the release: {@link #close} logs
     * that, and the lease expires.
     */
    void holdAtLeast(Duration duration);

    /** As {@link Lease#downgrade}. */
    void downgrade() throws InterruptedException;

    /**
     * Releases the lease, and waits up to 2 s for the confirmation, also on an interrupted thread. The
     * release is repeated in the background after that, and a failure is logged. Does not throw if
     * the lease was lost; {@link #checkHeld} tells that. Further calls have no effect. On an event
     * loop it does not wait.
     */
    @Override
    void close();
}
