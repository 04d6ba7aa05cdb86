package dev.carabiner.internal.base.trouble;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one handler that are in progress. Reports those that hang, and keeps a
 * {@code close()} from waiting for a call that waits for it.
 *
 * <p>The thread tells whether the handler itself calls {@code close()}, but only until its method
 * returns. Code that continues a future looks like any other caller, and only time tells.
 */
public final class HandlerCalls {
    /** How long {@code close()} waits for the call that has certainly made it. */
    public static final Duration OWN_CALL_TIMEOUT = Duration.ofSeconds(1);

    private static final ThreadLocal<@Nullable Call> ON_THIS_THREAD = new ThreadLocal<>();

    private final Timers timers;
    private final Object holder;
    private final TroubleLog log;

    // Owned by the context of the timers.
    private final Set<Call> inProgress = new HashSet<>();

    /** One call of a method of the handler, until its future completes. */
    public final class Call {
        private final HandlerCalls of = HandlerCalls.this;
        private final Timers.Timer report;
        private boolean mayAwaitClose;

        private Call(Timers.Timer report) {
            this.report = report;
        }

        /** Runs the method, on any thread. */
        public <T> T run(Supplier<T> method) {
            Call outer = ON_THIS_THREAD.get();
            ON_THIS_THREAD.set(this);
            try {
                return method.get();
            } finally {
                ON_THIS_THREAD.set(outer);
            }
        }

        public void end() {
            report.cancel();
            inProgress.remove(this);
        }
    }

    /** @param holder stands for the member or client whose leases the handler runs under */
    public HandlerCalls(Timers timers, LongSupplier clock, Object holder) {
        this.timers = timers;
        this.holder = holder;
        this.log = new TroubleLog(timers, clock);
    }

    /** Whether a method of any handler of this holder is running on this thread. */
    public static boolean isInsideOneOf(Object holder) {
        Call call = ON_THIS_THREAD.get();
        return call != null && call.of.holder.equals(holder);
    }

    /** Wraps a task that continues the current call on another thread. */
    public static Runnable continuing(Runnable task) {
        Call call = ON_THIS_THREAD.get();
        return call == null
                ? task
                : () -> {
                    boolean _ = call.run(() -> {
                        task.run();
                        return true;
                    });
                };
    }

    public TroubleLog log() {
        return log;
    }

    public Call begin(String subject, String method) {
        String text = "{} has not finished its " + method + " after 30 s";
        Call call = new Call(timers.after(TroubleLog.HUNG_TIMEOUT, () -> log.warn(text, subject, null)));
        inProgress.add(call);
        return call;
    }

    /**
     * Prepares a {@code close()} to stop waiting, once only calls remain that may be waiting for it.
     * Call this on the thread of its caller.
     *
     * @return a task for the context of the timers, to run before the close begins
     */
    public Runnable watchClose(Runnable stopWaiting) {
        Call own = ON_THIS_THREAD.get();
        return own != null && own.of == this
                ? () -> suspect(List.of(own), OWN_CALL_TIMEOUT, stopWaiting)
                : () -> suspect(List.copyOf(inProgress), TroubleLog.HUNG_TIMEOUT, stopWaiting);
    }

    private void suspect(List<Call> suspects, Duration timeout, Runnable stopWaiting) {
        if (suspects.stream().noneMatch(inProgress::contains)) {
            return;
        }
        timers.after(timeout, () -> {
            suspects.forEach(call -> call.mayAwaitClose = true);
            if (suspects.stream().anyMatch(inProgress::contains)
                    && inProgress.stream().allMatch(call -> call.mayAwaitClose)) {
                stopWaiting.run();
            } else {
                suspect(suspects, OWN_CALL_TIMEOUT, stopWaiting);
            }
        });
    }
}
