package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Resends at once what may have been lost with the connection to another member, instead of waiting
 * for a time-out. No guarantee depends on this, because timers resend everything too.
 */
public final class ClosedConnections {
    /** The pause before waits and watches are resent, in which the mesh can reconnect. */
    private static final Duration RESEND_DELAY = Duration.ofMillis(100);

    private final Ticker ticker;
    private final Timers timers;
    private final LockRouter router;
    private final WaitReclaimer reclaimer;
    private final Watches watches;

    // Owned by the coordination context.
    private final Map<String, Long> resentNanos = new HashMap<>();

    public ClosedConnections(LockPorts ports, LockRouter router, WaitReclaimer reclaimer, Watches watches) {
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.router = router;
        this.reclaimer = reclaimer;
        this.watches = watches;
    }

    /** Handles that the connection to a member has ended, or could not be made. */
    public void onClosed(String member) {
        router.connectionClosed(member);
        resendSoftState(member);
    }

    /**
     * Sends that member the waits and watches of this one again. There may be 100,000 waits, so
     * this happens at most once in each interval of the regular reclaims.
     */
    private void resendSoftState(String member) {
        long now = ticker.nanoTime();
        resentNanos.values().removeIf(last -> now - last >= WaitReclaimer.RECLAIM_INTERVAL.toNanos());
        if (resentNanos.putIfAbsent(member, now) == null) {
            timers.after(RESEND_DELAY, () -> {
                reclaimer.reclaimFrom(member);
                watches.sendInterestTo(member);
            });
        }
    }
}
