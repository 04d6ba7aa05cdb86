package dev.carabiner.internal.holder.lease;

import dev.carabiner.LockException;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.ServedRequests;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Fails the acquires of one holder that the service keeps waiting long after their wait: because the
 * link has no connection, or because it gets no request served. The time counts over all retries,
 * failovers and cancels. One timer serves all acquires. Runs on the holder's context.
 */
public final class OverdueAcquires {
    /**
     * The timer runs in two steps, and this is the second. After a pause of this process, it gives the
     * link time to read the responses that have arrived meanwhile.
     */
    private static final long LAST_STEP_NANOS = Duration.ofMillis(100).toNanos();

    private static final long UNSERVED_NANOS = ServedRequests.TIMEOUT.toNanos();

    private final HolderContext context;
    private final LockLink link;

    // Owned by the holder's context.
    /** Each pending acquire, with the end of its wait. */
    private final Map<Acquire, Long> waitEnds = new LinkedHashMap<>();

    private Optional<Timers.Timer> timer = Optional.empty();
    private long checkNanos;

    /** A pending acquire. */
    public interface Acquire {
        /** Gives it up at whatever step it is, and does not keep the caller waiting for the cancel. */
        void failNow(LockException why);
    }

    OverdueAcquires(HolderContext context, LockLink link) {
        this.context = context;
        this.link = link;
    }

    public void add(Acquire acquire, long waitEndNanos) {
        waitEnds.put(acquire, waitEndNanos);
        checkIn(nanosLeft(waitEndNanos, link.outage()));
    }

    public void remove(Acquire acquire) {
        waitEnds.remove(acquire);
        if (waitEnds.isEmpty()) {
            timer.ifPresent(Timers.Timer::cancel);
            timer = Optional.empty();
        }
    }

    /** Takes into account that an {@link Outage} has begun. */
    public void onDisconnected() {
        checkIn(0);
    }

    /** Returns how much longer a caller whose wait ends at this time may be kept waiting. */
    Duration timeLeft(long waitEndNanos) {
        return Duration.ofNanos(Math.max(0, nanosLeft(waitEndNanos, link.outage())));
    }

    private long nanosLeft(long waitEndNanos, Optional<Outage> outage) {
        long now = context.nanoTime();
        OptionalLong served = link.servedNanos();
        long left = Math.max(waitEndNanos - now, served.orElse(now) - now) + UNSERVED_NANOS;
        return outage.isEmpty() ? left : Math.min(left, outage.get().giveUpNanos(waitEndNanos) - now);
    }

    private void checkIn(long nanos) {
        long delayNanos = Math.max(LAST_STEP_NANOS, nanos);
        long dueNanos = context.nanoTime() + delayNanos;
        if (!waitEnds.isEmpty() && (timer.isEmpty() || dueNanos - checkNanos < 0)) {
            timer.ifPresent(Timers.Timer::cancel);
            checkNanos = dueNanos;
            after(delayNanos - LAST_STEP_NANOS, () -> after(LAST_STEP_NANOS, this::check));
        }
    }

    private void after(long nanos, Runnable step) {
        timer = Optional.of(context.after(Duration.ofNanos(nanos), step));
    }

    private void check() {
        timer = Optional.empty();
        Optional<Outage> outage = link.outage();
        String why = outage.map(Outage::message).orElse("no lock request was served in time; the outcome is unknown");
        long soonest = Long.MAX_VALUE;
        // A caller that is failed may end other acquires, or begin new ones.
        for (Acquire acquire : List.copyOf(waitEnds.keySet())) {
            Long waitEnd = waitEnds.get(acquire);
            long left = waitEnd == null ? Long.MAX_VALUE : nanosLeft(waitEnd, outage);
            if (left <= 0) {
                acquire.failNow(ServiceErrors.unavailable(why));
            } else {
                soonest = Math.min(soonest, left);
            }
        }
        if (soonest != Long.MAX_VALUE) {
            checkIn(soonest);
        }
    }
}
