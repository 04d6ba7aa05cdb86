package dev.carabiner.internal.base.timing;

import java.time.Duration;

/**
 * Detects that the peer of a WebSocket is gone. A silent peer is pinged. It counts as gone only if
 * it has also not responded to a ping for a whole interval: after a pause of this process both
 * sides look silent, and then the peer must get the chance to respond. Not thread-safe.
 */
public final class PeerSilence {
    private final long pingNanos;
    private final long silenceNanos;
    private long receivedNanos;
    private long pingedNanos;
    /** When the oldest ping without a response was sent. */
    private long oldestPingNanos;

    /**
     * @param ping how long the peer may be silent before it is pinged, and how long it has to
     *     respond
     * @param silence how long the peer may be silent before it counts as gone
     */
    public PeerSilence(Duration ping, Duration silence, long nowNanos) {
        this.pingNanos = ping.toNanos();
        this.silenceNanos = silence.toNanos();
        this.receivedNanos = nowNanos;
        this.pingedNanos = nowNanos;
        this.oldestPingNanos = nowNanos;
    }

    /** Records that a frame arrived from the peer. A pong counts too. */
    public void onReceived(long nowNanos) {
        receivedNanos = nowNanos;
    }

    /** Whether the caller must send a ping now. Counts it as sent. */
    public boolean takePing(long nowNanos) {
        if (nowNanos - Math.max(receivedNanos, pingedNanos) <= pingNanos) {
            return false;
        }
        oldestPingNanos = isPingPending() ? oldestPingNanos : nowNanos;
        pingedNanos = nowNanos;
        return true;
    }

    /** Whether the peer has been silent for too long, whether or not it was pinged. */
    public boolean isOverdue(long nowNanos) {
        return nowNanos - receivedNanos > silenceNanos;
    }

    /** Whether the peer counts as gone. */
    public boolean isGone(long nowNanos) {
        return isOverdue(nowNanos) && isPingPending() && nowNanos - oldestPingNanos > pingNanos;
    }

    /** Whether the peer has used up half of its time to respond to a ping. */
    public boolean isSuspect(long nowNanos) {
        return isPingPending() && nowNanos - oldestPingNanos > pingNanos / 2;
    }

    private boolean isPingPending() {
        return pingedNanos - receivedNanos > 0;
    }
}
