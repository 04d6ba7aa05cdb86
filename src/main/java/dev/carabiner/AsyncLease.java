package dev.carabiner;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * A {@link Lease} for code that works with {@link CompletionStage}s. Any thread may use it. Its
 * stages complete on the executor of the client that acquired it, and cancelling one has no effect
 * on the lease.
 *
 * <p>Losing the lease does not stop the work. Send the {@link #token} with each write to another
 * system, or at least check {@link #isHeld} before each step.
 */
public interface AsyncLease {
    /** The name of the lock. */
    String lock();

    /** The lease id, which identifies this lease in requests. */
    String leaseId();

    /** The fencing token: higher than that of every grant of this lock before it. */
    long token();

    /** As {@link Lease#isHeld}. It needs no executor, so it is right even if that has stalled. */
    boolean isHeld();

    /** As {@link Lease#remaining}. */
    Duration remaining();

    /** As {@link Lease#renew}. */
    CompletionStage<Void> renew();

    /** As {@link Lease#downgrade}. */
    CompletionStage<Void> downgrade();

    /** As {@link Lease#release}. Fails with {@code unavailable} once the client has closed. */
    CompletionStage<Void> release();

    /**
     * As {@link Lease#lost}, but as late as the executor is. Each call adds a listener that stays
     * until the lease ends, so poll {@link #isHeld} instead.
     */
    CompletionStage<Lease.Loss> lost();
}
