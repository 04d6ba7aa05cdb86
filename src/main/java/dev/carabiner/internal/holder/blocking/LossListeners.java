package dev.carabiner.internal.holder.blocking;

import dev.carabiner.Lease;
import dev.carabiner.internal.holder.lease.Holding;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Notifies blocking code of lost leases, on threads that exist only while a listener is due.
 * Listeners may block, so they cannot run on the holder's context. Nor can they use the worker pool
 * of Vert.x, whose threads may all be waiting for locks. Each listener is queued at most once.
 */
final class LossListeners {
    private static final Logger LOG = System.getLogger(LossListeners.class.getName());
    private final ThreadPoolExecutor threads = CallbackPools.named("carabiner-lost");

    LossListeners() {
        // All leases end before the close, so a late listener runs on the thread that adds it.
        threads.setRejectedExecutionHandler((late, closed) -> late.run());
    }

    void add(Holding held, Consumer<Lease.Loss> listener) {
        held.lostHere()
                .onSuccess(how -> threads.execute(() -> {
                    try {
                        listener.accept(how);
                    } catch (RuntimeException failure) {
                        LOG.log(
                                Level.WARNING,
                                "a listener for the loss of lock " + held.lock() + " has failed",
                                failure);
                    }
                }));
    }

    /** Lets the threads end once all queued listeners have run. */
    void close() {
        threads.shutdown();
    }
}
