package dev.carabiner.internal.gateway.limits;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the writes to one reader that the operating system has not taken yet, and reports them to
 * the {@link ResponseBudget}. It reports in steps, so a small response that leaves at once touches
 * nothing that event loops share. Owned by the context of its connection.
 */
public final class UnsentBytes {
    /**
     * The longest write. Only a completed write shows that the client reads, so a large response
     * must go in pieces.
     */
    public static final int PIECE_LIMIT = 64 << 10;

    /** An estimate of the frame, buffers, promises and queue entries of one write. */
    static final int OVERHEAD_BYTES = 512;

    private static final int STEP_BYTES = 32 << 10;
    private static final long CLOSED = Long.MIN_VALUE;

    private final ResponseBudget budget;
    private final Runnable close;

    // Other threads use the next two fields when they enforce the budget.
    /** The value of {@code bytes} last reported to the budget; {@link #CLOSED} once evicted. */
    private final AtomicLong reported = new AtomicLong();

    private volatile long progressNanos;

    private long bytes;

    UnsentBytes(ResponseBudget budget, Runnable close) {
        this.budget = budget;
        this.close = close;
    }

    /** Counts a write. That may close the slowest readers, this one included. */
    public void queued(int size) {
        bytes += size + OVERHEAD_BYTES;
        long known = reported.get();
        if (known != CLOSED && bytes - known >= STEP_BYTES) {
            report();
        }
    }

    /** Notes that a write has completed, or has failed. */
    public void written(int size) {
        bytes -= size + OVERHEAD_BYTES;
        long known = reported.get();
        if (known > 0) {
            progressNanos = budget.nowNanos();
            if (bytes == 0 || known - bytes >= STEP_BYTES) {
                report();
            }
        }
    }

    /** Reports the exact count. Call it for slow writes, whose unreported bytes would add up. */
    public void report() {
        long known = reported.get();
        if (known == CLOSED || known == bytes) {
            return;
        }
        if (known == 0) {
            progressNanos = budget.nowNanos(); // A reader that had nothing to read was not slow.
            budget.enlist(this); // Before it can be evicted, which removes it again.
        }
        if (reported.compareAndSet(known, bytes)) {
            budget.update(this, known, bytes);
        }
    }

    /** When the reader last took a write, or began to have unsent ones. */
    long progressNanos() {
        return progressNanos;
    }

    /**
     * Closes the reader, and returns true, unless it is closed or has caught up. May be called on
     * any thread.
     */
    boolean evict() {
        long known = reported.getAndUpdate(now -> now > 0 ? CLOSED : now);
        if (known <= 0) {
            return false;
        }
        budget.update(this, known, 0);
        try {
            close.run();
        } catch (RejectedExecutionException ended) {
            // An event loop closes its connections when it ends.
        }
        return true;
    }
}
