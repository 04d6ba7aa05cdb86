package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.base.timing.Pacer;
import java.time.Duration;

/** The queues and limits that all acquires and leases of a holder share, to protect its link. */
public final class HolderFlow {
    /** The longest wait that members accept by default. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    /** How many acquires begin in one iteration of the holder's context. */
    private static final int ITERATION_LIMIT = 512;

    /**
     * An acquire counts once more for each such time that it takes to begin, so an iteration has a
     * millisecond. The link spends several times that on sending, and holders share event loops. In a
     * cold or starved process, longer iterations would hold up their renewals for seconds.
     */
    private static final Duration USUAL_START = Duration.ofNanos(2_000);

    private final HolderContext context;
    private final MaxWait maxWait = new MaxWait(MAX_WAIT);
    private final Pacer starts;
    private final RenewalSchedule renewals;
    private final RetryQueue retries;
    private final OverdueAcquires overdue;

    public HolderFlow(HolderContext context, LockLink link) {
        this.context = context;
        this.starts = Pacer.perIteration(context, () -> ITERATION_LIMIT);
        this.renewals = new RenewalSchedule(context, link);
        this.retries = new RetryQueue(context);
        this.overdue = new OverdueAcquires(context, link);
    }

    /** Begins an acquire: now or, in a burst, after earlier ones. Runs on the holder's context. */
    public void start(Runnable acquire) {
        starts.run(1, () -> {
            long sinceNanos = context.nanoTime();
            acquire.run();
            starts.spend((context.nanoTime() - sinceNanos) / USUAL_START.toNanos());
        });
    }

    public RenewalSchedule renewals() {
        return renewals;
    }

    public RetryQueue retries() {
        return retries;
    }

    public OverdueAcquires overdue() {
        return overdue;
    }

    MaxWait maxWait() {
        return maxWait;
    }
}
