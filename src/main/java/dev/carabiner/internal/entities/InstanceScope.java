package dev.carabiner.internal.entities;

import dev.carabiner.Lease;
import dev.carabiner.Registration;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The life of one instance, from its load to its close: its timers, and its wish to end. The public
 * methods may be called from any thread.
 */
public final class InstanceScope {
    private static final int TIMER_LIMIT = 1_000;

    private final EntityInstance instance;
    private final AtomicInteger timerCount = new AtomicInteger();
    private volatile boolean ending;

    // Owned by the host's context.
    /** The tasks that are not due yet. Null until there is one, because most instances have none. */
    private @Nullable Set<Task> armed;

    private boolean closed;

    InstanceScope(EntityInstance instance) {
        this.instance = instance;
    }

    public String key() {
        return instance.key();
    }

    public Lease lease() {
        return instance.lease();
    }

    public void end() {
        ending = true;
        unlessClosed(instance::wake);
    }

    /** Runs code that never throws as a step, once the delay has passed. */
    public Registration after(Duration delay, Supplier<Future<Object>> code) {
        if (timerCount.incrementAndGet() > TIMER_LIMIT) {
            timerCount.decrementAndGet();
            throw new IllegalStateException(
                    "timers: " + (TIMER_LIMIT + 1) + " (expected: at most " + TIMER_LIMIT + " for one instance)");
        }
        Task task = new Task(code);
        unlessClosed(() -> arm(task, delay));
        return () -> {
            if (task.take()) {
                unlessClosed(() -> disarm(task));
            }
        };
    }

    boolean isEnding() {
        return ending;
    }

    void close() {
        closed = true;
        if (armed != null) {
            armed.forEach(task -> task.timer.cancel());
        }
    }

    private void unlessClosed(Runnable action) {
        instance.ports().context().accept(() -> {
            if (!closed) {
                action.run();
            }
        });
    }

    private void arm(Task task, Duration delay) {
        armed = armed == null ? new HashSet<>() : armed;
        armed.add(task);
        task.timer = instance.ports().timers().after(delay, () -> {
            disarm(task);
            instance.timerIsDue(task);
        });
    }

    private void disarm(Task task) {
        task.timer.cancel();
        if (armed != null) {
            armed.remove(task);
        }
    }

    /** A timer. Once it is due, it waits in the mailbox for its turn. */
    final class Task implements Mail {
        private final Supplier<Future<Object>> code;
        private final AtomicBoolean taken = new AtomicBoolean();
        private Timers.Timer timer = () -> {};

        private Task(Supplier<Future<Object>> code) {
            this.code = code;
        }

        /** Returns true only once: for the run, or for the cancel. */
        boolean take() {
            boolean first = taken.compareAndSet(false, true);
            if (first) {
                timerCount.decrementAndGet();
            }
            return first;
        }

        Future<Object> run() {
            return code.get();
        }
    }
}
