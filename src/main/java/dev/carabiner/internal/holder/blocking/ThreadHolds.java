package dev.carabiner.internal.holder.blocking;

import dev.carabiner.internal.holder.lease.HolderContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Tracks the locks that each thread holds, and warns when a thread ends without unlocking. */
final class ThreadHolds {
    private static final System.Logger LOG = System.getLogger(ThreadHolds.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final HolderContext context;

    /** While a thread is alive, no other thread changes its entries. */
    private final Map<Key, ThreadLock.Hold> holds = new ConcurrentHashMap<>();

    private final AtomicBoolean checking = new AtomicBoolean();

    private record Key(Thread thread, String name) {}

    ThreadHolds(HolderContext context) {
        this.context = context;
    }

    ThreadLock.@Nullable Hold get(String name) {
        return holds.get(new Key(Thread.currentThread(), name));
    }

    void put(String name, ThreadLock.Hold hold) {
        holds.put(new Key(Thread.currentThread(), name), hold);
        checkLater();
    }

    void remove(String name) {
        holds.remove(new Key(Thread.currentThread(), name));
    }

    private void checkLater() {
        if (checking.compareAndSet(false, true)) {
            context.run(() -> {
                context.within(CHECK_INTERVAL, this::check);
            });
        }
    }

    private void check() {
        checking.set(false); // Reset first, so that a hold which this check misses schedules the next check.
        for (Key key : List.copyOf(holds.keySet())) {
            ThreadLock.Hold orphaned = key.thread().isAlive() ? null : holds.remove(key);
            if (orphaned != null && orphaned.lease().isHeld()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "lock {0} stays held although thread {1}, which locked it, has ended; unlock it in a finally block",
                        key.name(),
                        key.thread());
            }
        }
        if (holds.values().stream().anyMatch(hold -> hold.lease().isHeld())) {
            checkLater();
        }
    }
}
