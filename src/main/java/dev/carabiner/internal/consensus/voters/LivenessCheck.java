package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Pings members just before a seal names them as voters.
 *
 * <p>A seal cannot be undone, and a member that died a moment ago still counts as reachable. If the
 * leader named such a member while others leave, the next generation might have no quorum, and the
 * registers would be lost.
 */
public final class LivenessCheck {
    /** How long members may take to respond. */
    public static final Duration TIMEOUT = Duration.ofMillis(500);

    private final PacketSender sender;
    private long round;
    private long begunNanos;
    private Set<String> pinged = Set.of();
    private Set<String> missing = Set.of();

    public LivenessCheck(PacketSender sender) {
        this.sender = sender;
    }

    /**
     * Whether all these members have responded in a round for exactly them. If not, pings those
     * that are missing. A round counts once: the next seal needs another round.
     */
    public boolean isComplete(Set<String> members, long nowNanos) {
        if (!pinged.equals(members)) {
            pinged = Set.copyOf(members);
            missing = new HashSet<>(members);
            begunNanos = nowNanos;
            round++;
        }
        if (missing.isEmpty()) {
            end();
            return true;
        }
        missing.forEach(id -> sender.send(id, new Packet.Ping(round)));
        return false;
    }

    /**
     * Counts a pong, and returns whether it completes the round. A late pong does not count: this
     * member may have stalled, and the sender may have died meanwhile.
     */
    public boolean onPong(String id, long pongNumber, long nowNanos) {
        return pongNumber == round
                && nowNanos - begunNanos < TIMEOUT.toNanos()
                && missing.contains(id)
                && missing.remove(id)
                && missing.isEmpty();
    }

    /** Ends the round if it has timed out. Returns the members that failed to respond in time. */
    public Set<String> expire(long nowNanos) {
        if (missing.isEmpty() || nowNanos - begunNanos < TIMEOUT.toNanos()) {
            return Set.of();
        }
        Set<String> silent = missing;
        end();
        return silent;
    }

    /** Forgets the round in progress. */
    public void end() {
        pinged = Set.of();
        missing = Set.of();
    }
}
