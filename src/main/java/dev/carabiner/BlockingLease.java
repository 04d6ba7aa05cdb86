package dev.carabiner;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * A {@link Lease} for code that blocks. It belongs to no thread: any thread may use or close it.
 * Losing it does not interrupt the work. Send the {@link #token} with each write to another system,
 * or at least call {@link #checkHeld} before each step.
 */
public interface BlockingLease extends AutoCloseable {
    /** The name of the lock. */
    String lock();

    /** The lease id, which identifies this lease in requests. */
    String leaseId();

    /** The fencing token: higher than that of every grant of this lock before it. */
    long token();

    /** As {@link Lease#isHeld}. */
    boolean isHeld();

    /** As {@link Lease#remaining}. */
    Duration remaining();

    /**
     * Checks that the holder may still rely on this lease. Sends no request.
     *
     * @throws LockException {@code lost} if the lease was lost or released
     */
    void checkHeld();

    /**
     * Calls the listener once if the lease is {@linkplain Lease#lost lost}, even if it is lost
     * already. The listener runs on a thread of the library, never on an event loop, so it may
     * block or interrupt the work. If it is added after the member or client has closed, it runs on
     * the calling thread.
     */
    void onLost(Consumer<Lease.Loss> listener);

    /**
     * Renews the lease for {@code ttl} from now, and waits for the response. A renewal never
     * shortens the lease. If the lease is renewed automatically, a {@code ttl} below its present
     * one is raised to that value. Fails as {@link Lease#renew} does.
     */
    void renew(Duration ttl) throws InterruptedException;

    /**
     * Replaces the {@linkplain LockOptions#heldAtLeast minimum hold} with this duration, counted
     * from now. Sends no request, so a duration above {@code locks.ttl.max} is refused only at the
     * release: {@link #close} then logs the failure, and the lease expires.
     */
    void holdAtLeast(Duration duration);

    /** As {@link Lease#downgrade}. */
    void downgrade() throws InterruptedException;

    /**
     * Releases the lease, and waits up to 2 s for the confirmation, even on an interrupted thread.
     * After that, the library retries in the background, and logs a failure. Further calls have no
     * effect. On an event loop it does not wait.
     *
     * @throws LockException {@code lost} if the lease was lost: the work may have overlapped with
     *     that of another holder. A {@code try} with resources keeps the work's own exception, which
     *     a call in {@code finally} would hide
     */
    @Override
    void close();
}
