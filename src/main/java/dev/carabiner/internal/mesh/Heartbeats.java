package dev.carabiner.internal.mesh;

import java.time.Duration;
import java.util.Collection;

/**
 * Sends signs of life, and closes connections whose peer gives none. A stall of this member counts
 * for no peer: what they said meanwhile is not read yet. So each beat makes a silent peer older by
 * one heartbeat at most. On machines that stall, peers may be silent for longer: four times the
 * longest stall of the last minute, and three times the time-out at most.
 */
final class Heartbeats {
    private final long heartbeatNanos;
    private final long timeoutNanos;
    private final Stalls stalls;
    private long lastNanos;
    private long longestPeerStallNanos;

    Heartbeats(Duration heartbeat, Duration timeout, long nowNanos) {
        this.heartbeatNanos = heartbeat.toNanos();
        this.timeoutNanos = timeout.toNanos();
        this.stalls = new Stalls(nowNanos);
        this.lastNanos = nowNanos;
    }

    /** Call this once each heartbeat. */
    void beat(Collection<MeshConnection> connections, long nowNanos) {
        long passed = nowNanos - lastNanos;
        lastNanos = nowNanos;
        stalls.note(Math.max(0, passed - heartbeatNanos), nowNanos);
        longestPeerStallNanos = 0;
        for (MeshConnection connection : connections) {
            longestPeerStallNanos = Math.max(longestPeerStallNanos, connection.peerStallNanos());
            long silent = connection.beat(Math.min(passed, heartbeatNanos), stalls.longestNanos());
            if (silent > allowedNanos(connection.peerStallNanos())) {
                connection.close("silent for " + silent / 1_000_000 + " ms");
            }
        }
    }

    /** Returns how long a peer may be silent that does not stall more than this member. */
    long timeoutNanos() {
        return allowedNanos(0);
    }

    /** Returns how long the peer that stalls most may be silent. */
    long longestTimeoutNanos() {
        return allowedNanos(longestPeerStallNanos);
    }

    private long allowedNanos(long peerStallNanos) {
        long longest = Math.min(timeoutNanos, Math.max(stalls.longestNanos(), peerStallNanos));
        return Math.min(3 * timeoutNanos, Math.max(timeoutNanos, 4 * longest));
    }
}
