package dev.carabiner.internal.holder.async;

import dev.carabiner.internal.holder.blocking.CallbackPools;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The threads that call a caller's executor. With {@code Runnable::run}, they run the caller's code,
 * which may wait for an outcome that is queued here. So the pool grows while its queue stands still.
 */
final class Couriers implements Executor {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
    private static final int THREAD_LIMIT = 1_024;

    private final ThreadPoolExecutor pool = CallbackPools.named("carabiner-stage");
    private final int usualSize = pool.getCorePoolSize();
    private final ScheduledExecutorService watchdog;
    private final AtomicBoolean checking = new AtomicBoolean();

    Couriers(ScheduledExecutorService watchdog) {
        this.watchdog = watchdog;
        pool.setMaximumPoolSize(THREAD_LIMIT);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
        checkLater();
    }

    private void checkLater() {
        Runnable oldest = pool.getQueue().peek();
        if (oldest != null && checking.compareAndSet(false, true)) {
            var _ = watchdog.schedule(() -> check(oldest), CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void check(Runnable oldest) {
        checking.set(false); // Reset first, so that a task which this check misses schedules the next check.
        int busy = pool.getActiveCount();
        if (busy < usualSize) {
            pool.setCorePoolSize(usualSize);
        } else if (pool.getQueue().peek() == oldest) {
            pool.setCorePoolSize(Math.min(THREAD_LIMIT, 2 * busy));
        }
        checkLater();
    }
}
