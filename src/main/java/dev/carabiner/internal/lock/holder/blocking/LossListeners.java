package dev.carabiner.internal.lock.holder.blocking;

import dev.carabiner.Lease;
import dev.carabiner.internal.lock.holder.lease.Holding;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tells blocking code of lost leases. Its listeners may block, so they cannot run on the holder's
 * context; and all workers of Vert.x may be waiting for locks. Has threads only while there is
 * something to tell. Each listener is queued once at most.
 */
final class LossListeners {
    private static final Logger LOG = System.getLogger(LossListeners.class.getName());
    private static final int THREAD_LIMIT = 16;

    /** Whoever has made the holder finds its threads here. */
    private final ThreadGroup group = Thread.currentThread().getThreadGroup();

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREAD_LIMIT,
            THREAD_LIMIT,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
                Thread thread = new Thread(group, task, "carabiner-lost", 0, false);
                thread.setDaemon(true);
                return thread;
            },
            // All leases have ended before the close, so this is the thread that adds a listener.
            (late, closed) -> late.run());

    LossListeners() {
        threads.allowCoreThreadTimeOut(true);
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
