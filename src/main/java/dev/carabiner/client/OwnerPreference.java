package dev.carabiner.client;

import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.protocol.Op;
import java.time.Duration;

/**
 * Decides when a client searches for the owner of the locks, which saves a hop. Only a busy client
 * does, or one for which that hop is long, so that most connections stay spread. Pure;
 * owned by the context of the link.
 */
final class OwnerPreference {
    private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(100);

    /** An acquire in flight and its release, with four round trips each. */
    private static final int TRIPS_OF_A_DRAIN = 8;

    /** A client is busy if it releases this many leases in one {@link #PERIOD}. */
    private static final int BUSY_RELEASES = 100;

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(10);

    private long periodEndNanos;
    private long nextSearchNanos;
    private int releases;

    OwnerPreference(long nowNanos) {
        periodEndNanos = nowNanos;
        nextSearchNanos = nowNanos;
    }

    /** For how long new calls may be held back, so that those in flight end before a move. */
    static Duration drainTimeout(Duration roundTrip) {
        return DRAIN_TIMEOUT.plus(roundTrip.multipliedBy(TRIPS_OF_A_DRAIN));
    }

    /** Counts a call, and returns whether to search now. */
    boolean searchesAfter(Request request, Duration roundTrip, long nowNanos) {
        if (!request.op().equals(Op.LOCK_RELEASE.label()) || nowNanos - nextSearchNanos < 0) {
            return false;
        }
        if (nowNanos - periodEndNanos >= 0) {
            periodEndNanos = nowNanos + PERIOD.toNanos();
            releases = 0;
        }
        if (++releases < BUSY_RELEASES && roundTrip.compareTo(Distances.FAR) < 0) {
            return false;
        }
        nextSearchNanos = nowNanos + SEARCH_INTERVAL.toNanos();
        return true;
    }
}
