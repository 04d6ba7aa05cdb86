package dev.carabiner.internal.holder.blocking;

import dev.carabiner.Lease;
import dev.carabiner.internal.holder.lease.Holding;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Tells blocking code of lost leases. Its listeners may block, so they cannot run on the holder's
 * context; and all workers of Vert.x may be waiting for locks. Has threads only while there is
 * something to tell. Each listener is queued once at most.
 */
final class LossListeners {
    private static final Logger LOG = System.getLogger(LossListeners.class.getName());
    private final ThreadPoolExecutor threads = SpareThreads.named("carabiner-lost");

    LossListeners() {
        // All leases have ended before the close, so this is the thread that adds a listener.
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

    /** Lets the threads end when they have told all. */
    void close() {
        threads.shutdown();
    }
}
