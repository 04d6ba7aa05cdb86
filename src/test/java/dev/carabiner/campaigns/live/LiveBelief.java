package dev.carabiner.campaigns.live;

import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.locks.Hold;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks until when a careful holder believes that it holds its lease. Each answer counts from the
 * sending of its request. A margin is taken off every duration that another clock has measured,
 * because clocks differ.
 */
final class LiveBelief {
    private static final long MARGIN_NANOS = 20_000_000;

    private final LiveHistory history;
    private final String client;
    private final LeaseRequest request;

    // Owned by the event loop of the load.
    private final List<Hold> holds = new ArrayList<>();
    private long deadlineNanos;

    LiveBelief(LiveHistory history, String client, LeaseRequest request) {
        this.history = history;
        this.client = client;
        this.request = request;
    }

    void granted(long token, long waitedMillis, long sentNanos) {
        extend(token, sentNanos + lessMargin(waitedMillis));
    }

    void renewed(long token, long sentNanos) {
        extend(token, sentNanos);
    }

    private void extend(long token, long fromNanos) {
        long until = fromNanos + lessMargin(request.ttlMillis()) - MARGIN_NANOS;
        boolean later = holds.isEmpty() || until - deadlineNanos > 0;
        if (later && until - history.now() > 0) {
            deadlineNanos = until;
            holds.add(history.hold(client, request, token, until));
        }
    }

    private static long lessMargin(long millis) {
        return millis * 1_000_000 / 100 * 99;
    }

    /** Ends the belief now. */
    void stop() {
        long now = history.now();
        holds.forEach(hold -> hold.endAt(now));
    }

    /**
     * Whether the holder was entitled to the lease at that time, even if it has given the
     * lease up since.
     */
    boolean covers(long nanos) {
        return !holds.isEmpty() && nanos - deadlineNanos < 0;
    }
}
