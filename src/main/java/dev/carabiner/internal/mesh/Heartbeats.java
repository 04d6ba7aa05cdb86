package dev.carabiner.internal.mesh;

import java.time.Duration;
import java.util.Collection;

/**
 * Sends heartbeats, and closes the connections of silent peers. A stall of this member does not
 * count as silence, because the peers' messages from that time are still unread. So each beat adds
 * at most one heartbeat interval to a peer's silence.
 *
 * <p>If either end stalls, the timeout grows to four times the longest recent stall, but at most to
 * three times its configured value.
 */
final class Heartbeats {
    private final long heartbeatNanos;
    private final long timeoutNanos;
    private final Stalls stalls;
    private long lastNanos;
    private long longestPeerStallNanos;

    /** A connection that carries heartbeats. */
    interface Monitored {
        /** Sends a heartbeat, and returns for how long the peer has been silent. */
        long beat(long passedNanos, long stallNanos);

        long peerStallNanos();

        void close(String reason);
    }

    Heartbeats(Duration heartbeat, Duration timeout, long nowNanos) {
        this.heartbeatNanos = heartbeat.toNanos();
        this.timeoutNanos = timeout.toNanos();
        this.stalls = new Stalls(nowNanos);
        this.lastNanos = nowNanos;
    }

    /** Call this once in each heartbeat interval. */
    void beat(Collection<? extends Monitored> connections, long nowNanos) {
        long passed = nowNanos - lastNanos;
        lastNanos = nowNanos;
        stalls.record(Math.max(0, passed - heartbeatNanos), nowNanos);
        longestPeerStallNanos = 0;
        for (Monitored connection : connections) {
            longestPeerStallNanos = Math.max(longestPeerStallNanos, connection.peerStallNanos());
            long silent = connection.beat(Math.min(passed, heartbeatNanos), stalls.longestNanos());
            if (silent > allowedNanos(connection.peerStallNanos())) {
                connection.close("silent for " + silent / 1_000_000 + " ms");
            }
        }
    }

    /** Returns the timeout for a peer that stalls no longer than this member. */
    long timeoutNanos() {
        return allowedNanos(0);
    }

    /** Returns the timeout for the peer with the longest stall. */
    long longestTimeoutNanos() {
        return allowedNanos(longestPeerStallNanos);
    }

    private long allowedNanos(long peerStallNanos) {
        long longest = Math.min(timeoutNanos, Math.max(stalls.longestNanos(), peerStallNanos));
        return Math.min(3 * timeoutNanos, Math.max(timeoutNanos, 4 * longest));
    }
}
