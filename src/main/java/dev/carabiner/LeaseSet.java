package dev.carabiner;

import io.vertx.core.Future;
import java.util.List;

/**
 * The leases of several locks that were acquired together, each with its own fencing token. May be
 * used from any context; each future completes on the context of the caller.
 */
public interface LeaseSet extends AutoCloseable {
    /**
     * The lease of one of the locks.
     *
     * @throws IllegalArgumentException if the set has no lock of this name
     */
    Lease get(String name);

    /** All leases, in the order in which they were acquired. */
    List<Lease> leases();

    /** Whether the holder may still rely on all leases; see {@link Lease#isHeld}. */
    boolean isHeld();

    /**
     * Completes when the first of the leases is {@linkplain Lease#lost lost}. The others stay held
     * until the set is released, because work may still run under them.
     */
    Future<Lease.Loss> lost();

    /** Releases all leases. Waits for all, and fails if any {@link Lease#release} fails. */
    Future<Void> release();

    /** Begins to release all leases, and then throws as {@link Lease#close} does. */
    @Override
    void close();
}
