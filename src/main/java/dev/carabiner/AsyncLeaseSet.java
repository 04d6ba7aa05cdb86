package dev.carabiner;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A {@link LeaseSet} of {@link AsyncLease}s. Any thread may use it. */
public interface AsyncLeaseSet {
    /**
     * The lease of one of the locks.
     *
     * @throws IllegalArgumentException if the set has no lock of this name
     */
    AsyncLease get(String name);

    /** All leases, in the order in which they were acquired. */
    List<AsyncLease> leases();

    /** Whether the holder may still rely on all leases. */
    boolean isHeld();

    /** As {@link AsyncLease#release}, for all leases. */
    CompletionStage<Void> release();

    /** As {@link AsyncLease#lost}, for the first lease that is lost. The others stay held. */
    CompletionStage<Lease.Loss> lost();
}
