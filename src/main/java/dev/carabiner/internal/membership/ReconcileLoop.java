package dev.carabiner.internal.membership;

import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;

/**
 * Schedules the passes over the register, one at a time: at each tick, on request, and after a
 * pause when one failed.
 */
final class ReconcileLoop {
    private static final System.Logger LOG = System.getLogger(ReconcileLoop.class.getName());

    private static final int FAILURES_BEFORE_WARNING = 8;

    private final String selfId;
    private final Timers timers;
    private final Runnable pass;

    // Owned by the membership context.
    private boolean closed;
    private boolean running;
    private boolean runAgain;
    /** Counts passes in a row that failed. */
    private final Backoff backoff = new Backoff(Duration.ofMillis(10), Duration.ofMillis(500));

    private Timers.Timer wake = () -> {};

    /** @param pass begins a pass, and must report its end by {@link #end} or {@link #retry} */
    ReconcileLoop(String selfId, Timers timers, Runnable pass) {
        this.selfId = selfId;
        this.timers = timers;
        this.pass = pass;
    }

    /**
     * Requests a pass that begins after this call. It does not shorten the pause after a failure.
     */
    void request() {
        if (closed) {
            return;
        }
        if (running) {
            runAgain = true;
        } else if (backoff.failures() == 0) {
            run();
        }
    }

    /** Ends a successful pass. The next one starts on request, or after {@code pause}. */
    void end(Duration pause) {
        running = false;
        backoff.reset();
        if (closed) { // A listener to the outcome may have closed it.
            return;
        }
        if (runAgain) {
            run();
        } else {
            wake = timers.after(pause, this::run);
        }
    }

    /** Ends a failed pass. It is retried after a pause that grows from 10 ms to 500 ms. */
    void retry(String reason) {
        running = false;
        Duration whole = backoff.next();
        int failures = backoff.failures();
        if (failures >= FAILURES_BEFORE_WARNING && Integer.bitCount(failures) == 1) {
            LOG.log(System.Logger.Level.WARNING, "access to the ring register failed {0} times: {1}", failures, reason);
        }
        if (!closed) {
            wake = timers.after(jittered(whole), this::run);
        }
    }

    void close() {
        closed = true;
        wake.cancel();
    }

    private void run() {
        wake.cancel();
        running = true;
        runAgain = false;
        pass.run();
    }

    /**
     * The delay, shortened by up to a half. The part differs between members, so that members that
     * lost a race do not collide again and again.
     */
    private Duration jittered(Duration whole) {
        long mixed = (selfId.hashCode() * 31L + backoff.failures()) * 0x9E3779B97F4A7C15L;
        double part = (mixed >>> 11) * 0x1p-53;
        return Duration.ofNanos((long) (whole.toNanos() * (1 - part / 2)));
    }
}
