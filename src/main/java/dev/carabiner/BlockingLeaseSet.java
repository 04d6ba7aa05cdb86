package dev.carabiner;

import java.util.List;
import java.util.function.Consumer;

/** A {@link LeaseSet} for code that blocks. Any thread may use or close it. */
public interface BlockingLeaseSet extends AutoCloseable {
    /**
     * The lease of one of the locks.
     *
     * @throws IllegalArgumentException if the set has no lock of this name
     */
    BlockingLease get(String name);

    /** All leases, in the order in which they were acquired. */
    List<BlockingLease> leases();

    /** Whether the holder may still rely on all leases. */
    boolean isHeld();

    /** As {@link BlockingLease#checkHeld}, for all leases. */
    void checkHeld();

    /** As {@link BlockingLease#onLost}, once for the first lease that is lost. */
    void onLost(Consumer<Lease.Loss> listener);

    /** As {@link BlockingLease#close}, for all leases. Releases them all before it throws. */
    @Override
    void close();
}
